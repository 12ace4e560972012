import Localization
import Primitives
import Testing

@Suite("Names of countries")
struct CountryNameTests {
    @Test("A country's name on a page is read as that country", arguments: Language.all)
    func read(language: Language) {
        for country in Country.all {
            let code = country.code.description
            let name = language.country(code)
            #expect(Country.named(name)?.code.description == code, "\(name)")
            #expect(Country.named(code)?.code.description == code)
        }
    }

    @Test(
        "Other languages' names are read",
        arguments: [
            ("Deutschland", "DEU"), ("ALLEMAGNE", "DEU"), ("Alemania", "DEU"), ("Kongo", nil),
            ("DRC", "COD"), ("Côte d’Ivoire", "CIV"), ("Elfenbeinküste", "CIV"), ("Uganda", "UGA"),
            ("भारत", "IND"), ("中国", "CHN"), ("المغرب", "MAR"), ("Atlantis", nil), ("", nil),
            ("KE (+254)", "KEN"), ("US +1", "USA"), ("U.S. +1", "USA"), ("254 KE", "KEN"),
        ])
    func foreign(name: String, code: String?) {
        #expect(Country.named(name)?.code.description == code)
    }

    @Test(
        "A code with a mistyped letter is no other country",
        arguments: ["P1R", "1ND", "TG0", "P12R", "T0G0", "P-1-R", "K 3 N"])
    func mistypedCode(text: String) {
        #expect(Country.named(text) == nil)
    }

    @Test("No name is that of two countries")
    func unique() {
        var owners: [String: String] = [:]
        for country in Country.all {
            for name in country.names {
                #expect(owners.updateValue("\(country.code)", forKey: name) == nil, "\(name)")
            }
        }
    }
}
