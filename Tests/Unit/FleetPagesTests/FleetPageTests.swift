import Client
import Intake
import Ledger
import Localization
import Primitives
import Testing
import Wire

@testable import FleetPages
@testable import FormData
@testable import PortalCore
@testable import PortalImports
@testable import PortalKit
@testable import PortalSamples
@testable import PortalSite

@Suite("The pages of clients, devices and search")
struct FleetPageTests {
    private func clients(_ query: String) throws -> ClientsView {
        var model = ClientsModel(own: AccountID(2), maySponsor: true)
        model.clients = try (1...26).map {
            try FleetSamples.account($0 + 2, "Farm \($0)", scale: $0)
        }
        (model.clients[4].name, model.clients[4].status) = ("=École", .suspended)
        model.applicants = [
            .init(
                id: 1, company: "Hill <b>", person: "Amina", kind: .developer, country: "KEN",
                applied: FleetSamples.now)
        ]
        return ClientsView(model: model, values: FormValues(encoded: query))
    }

    @Test("Clients are sorted, paged and filtered, and the total covers all pages")
    func clientList() throws {
        let second = try clients("page=2").page.text
        #expect(second.contains("Farm 1 Kenya") && !second.contains("Farm 2"))
        #expect(second.contains("26 clients 1,053 33,345") && second.contains("26–26 of 26"))
        #expect(try clients("sort=name&page=2").page.text.contains("Farm 26"))
        for query in ["q=ecole", "q=A7", "status=suspended"] {
            let text = try clients(query).page.text
            #expect(text.contains("École") && !text.contains("Farm"))
        }
        #expect(try clients("in=UGA&page=\(Int.max)").page.text.contains("No clients match"))
        #expect(try clients("").page.markup.contains("Hill &lt;b&gt;"))
        try expectTranslated { try clients("").page }
    }

    @Test("The export has every client, and no formula")
    func clientExport() throws {
        let csv = String(decoding: ClientTable(try clients("").model.clients).csv, as: UTF8.self)
        #expect(csv.split(whereSeparator: \.isNewline).count == 27)
        #expect(csv.contains("'=École,A7,KEN,suspended attention,2026,2026-06-15,15,0,475000,"))
    }

    @Test("Devices show names first, keep filters across pages, and are selectable by right")
    func deviceList() throws {
        let view = DevicesView(list: try FleetSamples.list("status=silent&sort=energy"))
        #expect(
            view.page.text.contains(
                "<ROOF> Rooftop · Kenya · D5 LAKE Silent 12.5 31 May 2024 1,234 31 Mar 2026"))
        #expect(
            view.page.markup.contains(
                "status=silent&amp;sort=energy&amp;order=ascending&amp;page=2"))
        #expect(view.page.markup.contains("checkbox") && !view.page.markup.contains("<ROOF>"))
        let limited = DevicesView(list: try FleetSamples.list(clientRoles: .metering))
        #expect(!limited.page.markup.contains(#"name="device""#))
        expectTranslated { view.page }
    }

    @Test("The commissioning date can be edited only before the first reading")
    func device() throws {
        var model = DeviceModel(
            now: FleetSamples.now, device: try FleetSamples.device(), roles: .all)
        #expect(DeviceView(model: model).page.markup.contains("commissioningDate"))
        let month: CanonicalJSON = [
            "month": "2026-03", "wattHours": 3_000, "expectedFromWattHours": 900_000,
            "dayWattHours": [], "dayLimitWattHours": 1, "monthLimitWattHours": 1,
        ]
        let promise: CanonicalJSON = [
            "buyer": "A9", "reservation": 4, "start": "2026-01-01T00:00:00Z",
            "end": "2027-01-01T00:00:00Z",
        ]
        (model.months, model.promises) = try ([month.decoded()], [promise.decoded()])
        #expect(!DeviceView(model: model).page.markup.contains("commissioningDate"))
        model.scheduled = try FleetSamples.device(["effective": "2026-08-01T00:00:00Z"])
        let text = DeviceView(model: model).page.text
        for fact in [
            "Latitude -0.28°", "March 2026: 3 kWh, expected at least 900", "to 31 Dec 2026",
            "on 1 Aug 2026",
        ] {
            #expect(text.contains(fact))
        }
        expectTranslated { DeviceView(model: model).page }
    }

    @Test("A device's page dates a change by its own day, and warns of no month it only touched")
    func localDays() throws {
        var model = DeviceModel(
            now: FleetSamples.now, device: try FleetSamples.device(), roles: .all)
        model.scheduled = try FleetSamples.device(["effective": "2026-07-31T21:00:00Z"])
        #expect(DeviceView(model: model).page.text.contains("on 1 Aug 2026"))
        for day in [0, 14, 30] {
            let days: [CanonicalJSON] = (0..<31).map { $0 == day ? 3_000 : 0 }
            let month: CanonicalJSON = [
                "month": "2026-03", "wattHours": 3_000, "expectedFromWattHours": 900_000,
                "dayWattHours": .array(days), "dayLimitWattHours": 1, "monthLimitWattHours": 1,
            ]
            model.months = [try month.decoded()]
            #expect(DeviceView(model: model).page.text.contains("at least 900") == (day == 14))
        }
    }

    @Test("An ambiguous capacity is asked about, while degrees have only one meaning")
    func numbers() throws {
        let form = "externalId=R&countryCode=Kenya&commissioningDate=2024-01-01&offTaker=School&"
        func details(_ capacity: String) throws -> ProtoDeviceDetails {
            try DeviceFields.row(
                FormValues(encoded: form + "latitude=-1,286&longitude=36.82&capacity=\(capacity)")
            ).details
        }
        #expect(try details("12,5").latitudeE2 == -129)
        #expect(try details("12.345").capacityWatts == 12_345)
        #expect(throws: RowProblem.self) { try details("12,345") }
    }

    @Test("Closing names each device and its owner")
    func closing() {
        let view = DeviceClosingView(devices: [(DeviceID(5), "Roof", "Lake Farm")])
        let text = view.page(sendingTo: .overview).text
        #expect(text.contains("Roof D5 Lake Farm") && text.contains("Close 1 device"))
        expectTranslated { view.page(sendingTo: .overview) }
    }

    @Test("Search counts every kind of result")
    func search() throws {
        var model = SearchModel(text: "farm")
        #expect(SearchView(model: model).page.text.contains("Nothing was found"))
        (model.clients, model.devices) = try (clients("").model.clients, FleetSamples.list())
        model.files = ([FleetSamples.file(.done)], 11)
        for count in ["25 clients", "51 devices", "11 files", "june.csv Farm 1"] {
            #expect(SearchView(model: model).page.text.contains(count))
        }
        expectTranslated { SearchView(model: model).page }
    }

    @Test func `erasure says which data goes and which stays`() throws {
        try expectPage(has: ["position of D5 are erased", "certificates stay"]) {
            try AccessSamples.page(
                DeviceErasureView(device: DeviceID(5)).question(FormValues(), traces: []))
        }
    }
}
