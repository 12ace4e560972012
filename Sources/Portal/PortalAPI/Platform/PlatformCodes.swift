import Client
import Foundation
import Intake
import Ledger
import LedgerSchema
import Localization
import PortalCore
import PortalImports
import Primitives
import Wire

/// The lists from which the platform's clients fill their forms.
enum PlatformCodes {
    /// Nil unless the path is that of a list that needs no token.
    static func list(at path: [String], _ query: PlatformFields) -> PlatformJSON? {
        func matches(_ text: String, _ parameter: String) -> Bool {
            query[parameter].map { text.lowercased().contains($0.lowercased()) } ?? true
        }
        let items: [PlatformJSON]
        switch path {
        case ["device", "fuel-type"]: items = [["code": "ES100", "name": "Solar"]]
        case ["device", "device-type"]:
            items = deviceTypes.map { ["code": .string($0), "name": .string($1)] }
        case ["sdgbenefit", "code"]:
            items = zip(1..., goalNames).map {
                ["name": .string("SDG\($0)"), "value": .string($1)]
            }
        case ["countrycode", "list"]:
            items = countries.filter {
                matches("\($0.country.code) \($0.country.name)", "searchkeyword")
            }.map {
                [
                    "country": .string($0.name), "alpha2": .text($1.prefix(2)),
                    "alpha3": .text($0.code),
                    "numeric": .text($1.suffix(3)), "countryCode": .text($0.code),
                ]
            }
        case ["meter-reads", "time-zones"]:
            items = zoneNames.values.sorted().filter { matches($0, "timezonesearchkeyword") }.map {
                .string($0)
            }
        default: return nil
        }
        return .array(items)
    }

    /// Includes the countries to which the network's default applies.
    static func yields(_ pages: any NumberedPages, at now: Timestamp) throws -> PlatformJSON {
        .array(
            try Country.all.map { country in
                [
                    "id": .number(PlatformID.offset + country.code.word),
                    "countryCode": .text(country.code),
                    "countryName": .string(country.name), "status": "Y",
                    "yieldValue": .number(
                        try pages.yearlyYield(of: country.code, at: now)),
                ]
            })
    }

    /// The I-REC standard's technology codes for solar energy.
    private static let deviceTypes: KeyValuePairs<String, String> = [
        "TC110": "PV Ground mounted", "TC120": "PV Roof Mounted (single installation)",
        "TC130": "PV Floating", "TC140": "PV Aggregated", "TC150": "Solar Thermal Concentration",
    ]

    // MARK: Goals

    private static let goalNames: [String] = DevelopmentGoal.allCases.map { goal in
        goal.phrase.description.split(separator: " ").map {
            ["and", "on", "for", "the"].contains($0)
                ? String($0) : $0.prefix(1).uppercased() + $0.dropFirst()
        }.joined(separator: " ")
    }

    /// Splits a list of goals, and names those that are given by their code.
    static func goals(in text: String) -> [PlatformJSON] {
        var goals: [String] = []
        for part in text.split(whereSeparator: ",;|[]\"".contains).map({ String($0).singleLine })
        where !part.isEmpty {
            // Two of the names have a comma.
            if let last = goals.last, ["Industry", "Peace"].contains(last) {
                goals[goals.count - 1] += ", " + part
            } else {
                goals.append(
                    (try? DevelopmentGoal.set(part))?.first.map { goalNames[$0.rawValue - 1] }
                        ?? part)
            }
        }
        return goals.map { .string($0) }
    }

    // MARK: Time zones

    /// The zone whose main city is nearest to a device, among those of its country.
    static func timeZone(near device: ProtoDeviceDetails) -> String {
        Zone.name(in: device.country, near: (Int(device.latitudeE2), Int(device.longitudeE2)))
            ?? "UTC"
    }

    /// By their lower case, since the platform takes them in any case.
    static let zoneNames: [String: String] =
        (TimeZone.knownTimeZoneIdentifiers + Zone.namesInCountries + ["UTC"])
        .reduce(into: [:]) { $0[$1.lowercased()] = $1 }

    // MARK: Countries

    /// The alpha-2 and numeric codes of ISO 3166-1.
    private static let countries: [(country: Country, codes: Substring)] = """
        AW533 AF004 AO024 AI660 AX248 AL008 AD020 AE784 AR032 AM051 AS016 AQ010 TF260 AG028 AU036
        AT040 AZ031 BI108 BE056 BJ204 BQ535 BF854 BD050 BG100 BH048 BS044 BA070 BL652 BY112 BZ084
        BM060 BO068 BR076 BB052 BN096 BT064 BV074 BW072 CF140 CA124 CC166 CH756 CL152 CN156 CI384
        CM120 CD180 CG178 CK184 CO170 KM174 CV132 CR188 CU192 CW531 CX162 KY136 CY196 CZ203 DE276
        DJ262 DM212 DK208 DO214 DZ012 EC218 EG818 ER232 EH732 ES724 EE233 ET231 FI246 FJ242 FK238
        FR250 FO234 FM583 GA266 GB826 GE268 GG831 GH288 GI292 GN324 GP312 GM270 GW624 GQ226 GR300
        GD308 GL304 GT320 GF254 GU316 GY328 HK344 HM334 HN340 HR191 HT332 HU348 ID360 IM833 IN356
        IO086 IE372 IR364 IQ368 IS352 IL376 IT380 JM388 JE832 JO400 JP392 KZ398 KE404 KG417 KH116
        KI296 KN659 KR410 KW414 LA418 LB422 LR430 LY434 LC662 LI438 LK144 LS426 LT440 LU442 LV428
        MO446 MF663 MA504 MC492 MD498 MG450 MV462 MX484 MH584 MK807 ML466 MT470 MM104 ME499 MN496
        MP580 MZ508 MR478 MS500 MQ474 MU480 MW454 MY458 YT175 NA516 NC540 NE562 NF574 NG566 NI558
        NU570 NL528 NO578 NP524 NR520 NZ554 OM512 PK586 PA591 PN612 PE604 PH608 PW585 PG598 PL616
        PR630 KP408 PT620 PY600 PS275 PF258 QA634 RE638 RO642 RU643 RW646 SA682 SD729 SN686 SG702
        GS239 SH654 SJ744 SB090 SL694 SV222 SM674 SO706 PM666 RS688 SS728 ST678 SR740 SK703 SI705
        SE752 SZ748 SX534 SC690 SY760 TC796 TD148 TG768 TH764 TJ762 TK772 TM795 TL626 TO776 TT780
        TN788 TR792 TV798 TW158 TZ834 UG800 UA804 UM581 UY858 US840 UZ860 VA336 VC670 VE862 VG092
        VI850 VN704 VU548 WF876 WS882 YE887 ZA710 ZM894 ZW716
        """.split(whereSeparator: \.isWhitespace).compactMap { codes in
            Country.named(String(codes.prefix(2))).map { ($0, codes) }
        }
}
