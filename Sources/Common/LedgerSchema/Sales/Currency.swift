/// A currency of ISO 4217, or the market's own unit.
package struct Currency: Hashable, Sendable {
    package static let dollar: Currency = Currency(code: "USD", places: 2)
    package static let edm: Currency = Currency(code: "EDM", places: 6)

    package let code: String
    /// The decimal places of its minor unit.
    package let places: Int

    /// List One of 1 January 2026, without funds and metals. Stored prices depend on these places,
    /// so a code is never removed or moved.
    private static let codesByPlaces: [Int: String] = [
        0: """
        BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX VND VUV XAF XOF XPF
        """,
        2: """
        AED AFN ALL AMD AOA ARS AUD AWG AZN BAM BBD BDT BMD BND BOB BRL BSD BTN BWP
        BYN BZD CAD CDF CHF CNY COP CRC CUP CVE CZK DKK DOP DZD EGP ERN ETB EUR FJD
        FKP GBP GEL GHS GIP GMD GTQ GYD HKD HNL HTG HUF IDR ILS INR IRR JMD KES KGS
        KHR KPW KYD KZT LAK LBP LKR LRD LSL MAD MDL MGA MKD MMK MNT MOP MRU MUR MVR
        MWK MXN MYR MZN NAD NGN NIO NOK NPR NZD PAB PEN PGK PHP PKR PLN QAR RON RSD
        RUB SAR SBD SCR SDG SEK SGD SHP SLE SOS SRD SSP STN SVC SYP SZL THB TJS TMT
        TOP TRY TTD TWD TZS UAH USD UYU UZS VED VES WST XAD XCD XCG YER ZAR ZMW ZWG
        """,
        3: """
        BHD IQD JOD KWD LYD OMR TND
        """,
    ]

    private static let all: [String: Currency] = codesByPlaces.reduce(into: [edm.code: edm]) {
        all, group in
        for code in group.value.split(whereSeparator: \.isWhitespace) {
            all[String(code)] = Currency(code: String(code), places: group.key)
        }
    }
}

extension Currency {
    package init?(_ code: String) {
        guard let known = Self.all[code.uppercased()] else { return nil }
        self = known
    }
}
