import Catalogue
import Client
import Ledger
import Markup
import Primitives
import SwiftProtobuf
import Wire

/// What somebody wants to do with certificates, as a form says it.
struct CertificateDeed {
    enum Kind: String {
        case transfer, use, retire

        /// The ledger's name of the action.
        var action: String {
            switch self {
            case .transfer: "trade"
            case .use: "redeem"
            case .retire: "retire"
            }
        }
    }

    /// Nil where something is wrong.
    private(set) var action: ProtoTransactionBody.OneOf_Action?
    /// What will happen, in exact numbers.
    private(set) var sentence = HTML.empty
    /// What is wrong with which field.
    private(set) var problems: [String: String] = [:]

    static var fieldsOfUse: [HTML.FormField] {
        let lastYear = CivilDay(Timestamp(Entrance.now)).year - 1
        return [
            HTML.FormField("beneficiary", "For whom", hint: "The company, as named in its report."),
            HTML.FormField("location", "Country where it is used", hint: "Its code or name."),
            HTML.FormField("purpose", "What for", hint: "Such as: Scope 2 report \(lastYear)."),
            HTML.FormField(
                "period", "Electricity of the year", .input("number"), value: "\(lastYear)"),
        ]
    }

    static let fieldsOfTransfer: [HTML.FormField] = [
        HTML.FormField("to", "Who gets them", hint: "A name, or a number such as A17.")
    ]

    private let values: FormValues
    private let client: NodeClient
    private let account: AccountID
    /// What it is about. Once it was looked at, it is exactly that.
    private(set) var ranges: [DRECRange] = []
    private var countries: [Country] = []

    init(
        _ values: FormValues, of account: AccountID, _ client: NodeClient, _ origins: Origins
    ) async throws {
        self.values = values
        self.client = client
        self.account = account
        try await choose()
        countries = try await origins.countries(of: ranges)
        switch Kind(rawValue: values["deed"]) {
        case .transfer: try await transfer()
        case .use: use(laterYears: try await client.laterYears(of: ranges))
        case .retire: retire()
        case nil: problems["amount"] = "Choose an action."
        }
    }

    private mutating func choose() async throws {
        let reviewed = values["drecs"].split(separator: " ").map { DRECRange(String($0)) }
        if reviewed.count > LedgerLimits.rangesPerAction {
            problems["drecs"] =
                "At most \(LedgerLimits.rangesPerAction) ranges can be moved at once."
        } else if !reviewed.isEmpty {
            ranges = reviewed.compactMap { $0 }
            if reviewed.contains(nil) {
                problems["drecs"] = "Certificates such as EAC104-2026-1..2, please."
            } else if Kind(rawValue: values["deed"]) != .retire {
                do {
                    try await client.requireUsable(ranges)
                } catch ClientFailure.refused(let reason) {
                    problems["drecs"] = reason.localized
                }
            }
        } else if let amount = values.number("amount"), amount > 0 {
            let year = values.filled("year").map { UInt32($0) }
            if case .some(.none) = year { problems["year"] = "A year, such as 2025." }
            do {
                var origin = EnergyOrigin { values[$0] }
                origin.vintage = year ?? nil
                ranges =
                    origin.offTaker == nil && origin.kind == nil
                    ? try await Holdings(
                        of: account, vintage: origin.vintage, country: origin.country, client
                    ).take(amount)
                    : try await Holdings.matching(origin, of: account, amount, client)
            } catch ClientFailure.refused(let reason) {
                problems["amount"] = reason.localized
            }
        } else {
            problems["amount"] = "A whole number of kWh, please."
        }
    }

    struct Wrong: Error {
        let problems: [String: String]
    }

    /// - Throws: ``Wrong`` where something is.
    func checked() throws -> ProtoTransactionBody.OneOf_Action {
        guard let action, problems.isEmpty else { throw Wrong(problems: problems) }
        return action
    }

    private var parts: [ProtoRange] { ranges.map { ProtoRange($0) } }

    /// `300 kWh generated in Kenya in 2024, 2025 (DREC101-2024-1..300)`
    private var energy: HTML {
        let years = Set(ranges.map(\.series.vintage)).sorted().map(String.init)
        let count = ranges.reduce(0) { $0 + $1.count }
        let places = countries.map(\.name).joined(separator: ", ")
        let numbers = ranges.prefix(3).map(\.description).joined(separator: ", ")
        let more = ranges.count > 3 ? " and \(ranges.count - 3) more runs" : ""
        return """
            <strong>\(grouped: count) kWh</strong> generated in \(places) in \
            \(years.joined(separator: ", ")) (\(numbers)\(more))
            """
    }

    private mutating func transfer() async throws {
        guard let to = try await values.account("to", client, &problems) else { return }
        guard to != account else {
            problems["to"] = "That is your own account."
            return
        }
        guard let found = try await client.jsonIfPresent("/v1/accounts/\(to)") else {
            problems["to"] = "There is no account \(to)."
            return
        }
        let name = found.text("legalName")
        let parts = parts
        action = .trade(
            .with {
                $0.ranges = parts
                $0.to = to.rawValue
            })
        sentence = """
            \(energy) go to <strong>\(user: name.isEmpty ? "an individual" : name)</strong> \
            (\(to.description)).
            """
    }

    /// Checks for whom, where and what for certificates are used; the country, where it is one.
    static func checkUse(_ values: FormValues, _ problems: inout [String: String]) -> Country? {
        for name in ["beneficiary", "purpose"] {
            problems[name] =
                values[name].isEmpty ? "Please fill this in." : LedgerName.problem(values[name])
        }
        return values.country("location", &problems)
    }

    private mutating func use(laterYears: Set<UInt32>) {
        let country = CertificateDeed.checkUse(values, &problems)
        // A year, or a month of an order: 2025, 2025-03.
        let period = values["period"].split(separator: "-").map { Int($0) ?? 0 }
        let (year, month) = (period.first ?? 0, period.count > 1 ? period[1] : 0)
        let start = CivilDay(year: year, month: max(1, month), day: 1)?.start
        let end =
            month > 0
            ? start.map { CivilMonth($0).end }
            : CivilDay(year: min(year, 9_998) + 1, month: 1, day: 1)?.start
        if start == nil { problems["period"] = "A year, such as 2025." }
        if year > CivilDay(Timestamp(Entrance.now)).year {
            problems["period"] = "That year is in the future."
        }
        guard let start, let end, let country else { return }
        let scope = ClaimScope(
            of: ranges, generatedIn: countries.map(\.code.description),
            usedIn: country.code.description, from: start, to: end, laterYears: laterYears)
        let (parts, values) = (parts, values)
        action = .redeem(
            .with {
                $0.ranges = parts
                $0.beneficiary = values["beneficiary"]
                $0.location = country.code.description
                $0.purpose = values["purpose"]
                $0.periodStart = start.rawValue
                $0.periodEnd = end.rawValue
            })
        sentence = """
            <strong>\(user: values["beneficiary"])</strong> uses \(energy), for its electricity of \
            \(year) in \(country.name): \(user: values["purpose"]). Everybody can read that.
            """
        if let warning = scope.warning { sentence += "</p><p class=\"notice bad\">\(warning)" }
    }

    private mutating func retire() {
        let parts = parts
        action = .retire(
            .with {
                $0.ranges = parts
                $0.reason = .voluntary
            })
        sentence = "\(energy) can never be used by anybody."
    }
}

extension EnergyOrigin {
    /// As ``CertificatesPage/origin(of:)`` asks for it.
    init(_ value: (String) -> String) {
        self.init()
        country = Country.named(value("made"))?.code
        offTaker = ProtoOffTaker(word: value("madeFor"))
        kind = ProtoDeviceKind(word: value("madeBy"))
    }
}
