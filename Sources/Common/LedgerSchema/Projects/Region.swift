package import Localization
package import Primitives

/// A group of countries, following the United Nations' M49 standard.
package enum Region: String, CaseIterable, Phrased, Sendable {
    case eastAfrica, westAfrica, centralAfrica, southernAfrica, northAfrica, southAsia,
        southeastAsia, eastAsia, centralAsia, westAsia, latinAmerica, northAmerica, europe, oceania

    /// Accepts `eastAfrica`, `east-africa` and `East Africa`.
    init?(typed text: String) {
        let word: String = text.lowercased().filter(\.isLetter)
        guard let region = Self.allCases.first(where: { $0.rawValue.lowercased() == word }) else {
            return nil
        }
        self = region
    }

    package var phrase: Phrase {
        switch self {
        case .eastAfrica: Phrase("East Africa")
        case .westAfrica: Phrase("West Africa")
        case .centralAfrica: Phrase("Central Africa")
        case .southernAfrica: Phrase("Southern Africa")
        case .northAfrica: Phrase("North Africa")
        case .southAsia: Phrase("South Asia")
        case .southeastAsia: Phrase("Southeast Asia")
        case .eastAsia: Phrase("East Asia")
        case .centralAsia: Phrase("Central Asia")
        case .westAsia: Phrase("West Asia")
        case .latinAmerica: Phrase("Latin America and the Caribbean")
        case .northAmerica: Phrase("North America")
        case .europe: Phrase("Europe")
        case .oceania: Phrase("Oceania")
        }
    }

    package var countries: Set<CountryCode> { Self.members[self] ?? [] }

    private static let members: [Region: Set<CountryCode>] = codes.mapValues {
        Set($0.split(whereSeparator: \.isWhitespace).compactMap { CountryCode($0) })
    }

    private static let codes: [Region: String] = [
        .eastAfrica: """
        ATF BDI COM DJI ERI ETH IOT KEN MDG MOZ MUS MWI MYT REU RWA SOM SSD SYC TZA
        UGA ZMB ZWE
        """,
        .westAfrica: "BEN BFA CIV CPV GHA GIN GMB GNB LBR MLI MRT NER NGA SEN SHN SLE TGO",
        .centralAfrica: "AGO CAF CMR COD COG GAB GNQ STP TCD",
        .southernAfrica: "BWA LSO NAM SWZ ZAF",
        .northAfrica: "DZA EGY ESH LBY MAR SDN TUN",
        .southAsia: "AFG BGD BTN IND IRN LKA MDV NPL PAK",
        .southeastAsia: "BRN IDN KHM LAO MMR MYS PHL SGP THA TLS VNM",
        .eastAsia: "CHN HKG JPN KOR MAC MNG PRK TWN",
        .centralAsia: "KAZ KGZ TJK TKM UZB",
        .westAsia: """
        ARE ARM AZE BHR CYP GEO IRQ ISR JOR KWT LBN OMN PSE QAT SAU SYR TUR YEM
        """,
        .latinAmerica: """
        ABW AIA ARG ATG BES BHS BLM BLZ BOL BRA BRB BVT CHL COL CRI CUB CUW CYM DMA
        DOM ECU FLK GLP GRD GTM GUF GUY HND HTI JAM KNA LCA MAF MEX MSR MTQ NIC PAN
        PER PRI PRY SGS SLV SUR SXM TCA TTO URY VCT VEN VGB VIR
        """,
        .northAmerica: "BMU CAN GRL SPM USA",
        .europe: """
        ALA ALB AND AUT BEL BGR BIH BLR CHE CZE DEU DNK ESP EST FIN FRA FRO GBR GGY
        GIB GRC HRV HUN IMN IRL ISL ITA JEY LIE LTU LUX LVA MCO MDA MKD MLT MNE NLD
        NOR POL PRT ROU RUS SJM SMR SRB SVK SVN SWE UKR VAT
        """,
        .oceania: """
        ASM AUS CCK COK CXR FJI FSM GUM HMD KIR MHL MNP NCL NFK NIU NRU NZL PCN PLW
        PNG PYF SLB TKL TON TUV UMI VUT WLF WSM
        """,
    ]
}
