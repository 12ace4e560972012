import Ledger
import Localization
import Markup
import Primitives
import Testing
import Wire

@testable import AccountPages
@testable import Client
@testable import FormData
@testable import PortalCore
@testable import PortalKit
@testable import PortalSamples

@Suite("Activity")
struct ActivityTests {
    private typealias Sample = AccessSamples

    private func entry(
        _ action: V1.Action, of account: AccountID = Sample.own, signer: UInt8 = 1,
        _ events: any V1.Event...
    ) throws -> V1.Transaction {
        V1.Transaction(
            id: Sample.digest, entry: LogIndex(9), account: account, action: action,
            block: Height(3), channel: .web, events: V1.Events(events),
            notAfter: Sample.june(2), readsCount: 0, readsRoot: nil,
            signers: [.init(nonce: 1, publicKey: try Sample.key(signer))], time: Sample.june(1))
    }

    private func model(_ entries: V1.Transaction...) throws -> ActivityModel {
        try ActivityModel(
            account: Sample.own, entries: entries, names: Sample.names,
            holders: [
                Sample.key(1): KeyHolder(kind: .person, name: "Ann"),
                Sample.key(2): KeyHolder(kind: .person, name: "Eve", isFormer: true),
                Sample.key(3): KeyHolder(
                    kind: .person, name: "Eve", isUploadKey: true, isFormer: true),
                Sample.key(4): KeyHolder(kind: .token, name: "Logger"),
            ], keyAccounts: [Sample.key(5): Sample.own, Sample.key(6): Sample.other])
    }

    @Test func `a change of access names its holder once, and its signer`() throws {
        func adding(_ key: UInt8) throws -> V1.Action {
            .changeKeys(
                .init(add: [.init(publicKey: try Sample.key(key), roles: .metering)], remove: []))
        }
        let model = try model(
            entry(.changeKeys(.init(add: [], remove: [2, 3, 4].map(Sample.key)))),
            entry(adding(4), signer: 5), entry(adding(3), signer: 2),
            entry(.changeDelegation(.init(delegate: Sample.other, roles: [.devices, .metering]))),
            entry(
                .changeDelegation(.init(delegate: Sample.own, roles: [])), of: Sample.other,
                signer: 9),
            entry(.takeOver(.init(keys: [], takeoverKey: nil)), signer: 9))
        try expectPage(has: [
            "Ended the access of Eve and Logger (API token) Ann · Web form 1 Jun 2026",
            "Gave access to Logger (API token): Readings A key file",
            "Added an upload key for Eve Eve, whose access has ended",
            "Gave access to شمس Solar: Devices and readings", "Ended your access to شمس Solar",
            "ended all earlier access The recovery sheet",
        ]) { ActivityView(model: model).page }
    }

    @Test func `transfers and sales are told from the account's side`() throws {
        let range = try #require(DRECRange("DREC101-2026-1..1500"))
        let (price, zero) = (V1.Units(micro: 12_500_000), V1.Units(micro: 0))
        let sold = V1.Sold(
            burnt: zero, buyer: Sample.other, buyerFee: zero, gross: price, offer: LogIndex(1),
            range: range, seller: Sample.own, sellerFee: zero, treasury: zero)
        let model = try model(
            entry(.trade(.init(ranges: [range], to: Sample.other))),
            entry(.trade(.init(ranges: [range], to: Sample.own)), of: Sample.other),
            entry(.buy(.init(atMost: price, offer: LogIndex(1), units: 1)), of: Sample.other, sold),
            entry(.retire(.init(ranges: [range], reason: .unspecified)), signer: 6),
            entry(.withdrawOffer(.init(offer: LogIndex(1)))))
        try expectPage(
            has: [
                "Transferred 1,500 kWh to شمس Solar", "Received 1,500 kWh from شمس Solar",
                "Sold 1,500 kWh to شمس Solar for 12.5 EDM", "Wrote off 1,500 kWh شمس Solar ·",
            ],
            lacks: ["A2"]
        ) { ActivityView(model: model).page }
    }

    @Test func `paging and export keep the filter`() throws {
        var model = try model()
        model.filter = .trade
        model.links = PageLinks(
            .activity, FormValues(encoded: "action=trade&cursor=one"), keeping: ["action"],
            next: "two")
        let markup = ActivityView(model: model).page.markup
        for url in [
            "/my/activity?action=trade", "/my/activity?action=trade&amp;cursor=two",
            "/v1/transactions?account=A4&amp;action=trade&amp;format=spreadsheet",
        ] {
            #expect(markup.contains("href=\"\(url)\""))
        }
    }
}
