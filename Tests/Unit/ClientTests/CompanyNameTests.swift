import Client
import Testing

@Suite("Company names")
struct CompanyNameTests {
    @Test(arguments: [
        ("Lakeside Solar Ltd.", "LAKESIDE-SOLAR Limited"), ("Lake Side", "The Lakeside Co., Inc."),
        ("Énergie Sénégal S.A.", "Energie Senegal"), ("Sun & Sons (Pvt) Ltd", "Sun and Sons"),
        ("Straße GmbH & Co. KG", "Strasse"), ("Ｓｏｌ S.A. de C.V.", "S\u{200D}ol"),
    ])
    func `these are the same`(one: String, other: String) throws {
        let name = try #require(CompanyName(one))
        #expect(name == CompanyName(other))
    }

    @Test(arguments: [("Solar 1", "Solar 2"), ("AG", "SA"), ("SA Solar", "Solar"), ("太陽", "太平")])
    func `these differ`(one: String, other: String) {
        #expect(CompanyName(one) != CompanyName(other))
    }
}
