import Ledger
import Localization
import Markup
import Primitives
import Testing
import Workflows

@testable import AccountPages
@testable import Client
@testable import FormData
@testable import PortalCore
@testable import PortalKit
@testable import PortalSamples

@Suite("People")
struct PeopleTests {
    private typealias Sample = AccessSamples

    private func model() throws -> PeopleModel {
        try PeopleModel(
            accountName: "Hill School",
            members: [
                .init(
                    key: Sample.key(1), holder: KeyHolder(kind: .person, name: "Ann"), roles: .all),
                .init(
                    key: Sample.key(2),
                    holder: KeyHolder(kind: .invitation, name: "<Bob>", expiry: Sample.june(9)),
                    roles: .trading),
                .init(
                    key: Sample.key(3),
                    holder: KeyHolder(kind: .token, name: "Logger", expiry: Sample.june(11)),
                    roles: .metering),
                .init(key: Sample.key(4), holder: nil, roles: .all),
            ], keyCount: 5,
            delegations: [
                V1.Delegation(
                    delegate: Sample.other, roles: [.devices, .metering],
                    validFromEntry: LogIndex(1), validUntilEntry: nil)
            ],
            names: Sample.names, ownKey: Sample.key(1), isAdministrator: true, isOwnAccount: true,
            codeRule: .optional, now: Sample.june(10))
    }

    @Test func `tokens and invitations show when they expire`() throws {
        try expectPage(has: [
            "Administrator Never You", "<Bob> (invited)", "Certificates Expired 9 Jun 2026",
            "Readings 11 Jun 2026 End access", "A key file", "uses 5 of its 32 keys",
            "شمس Solar A2 Devices and readings", "Create token", "Require codes",
        ]) { PeopleView(model: try model()).page }
    }

    @Test func `forms appear only for users who may send them`() throws {
        var model = try model()
        model.isOwnAccount = false
        try expectPage(has: ["Create invitation"], lacks: ["Create token", "Require"]) {
            PeopleView(model: model).page
        }
        model.isAdministrator = false
        #expect(!PeopleView(model: model).page.markup.contains("<form"))
    }

    @Test func `a form grants only the permissions that it offers`() {
        func read(_ text: String) -> PeopleForm { PeopleForm(FormValues(encoded: text)) }
        #expect(read("name=Bob&role=all") == .invite(name: "Bob", .all))
        #expect(
            read("do=program&program=x&lent=admin&days=7")
                == .createToken(name: "x", .metering, days: 90))
        #expect(
            read("do=program&program=x&lent=trading&days=0")
                == .createToken(name: "x", .trading, days: nil))
        #expect(read("delegate=A2&lent=all") == .delegate([]))
        #expect(read("delegate=A2&lent=trading&do=extend") == .extendAccess(.trading))
        #expect(read("delegate=A2&lent=same") == .extendAccess([]))
        #expect(
            read("name=Bob&role=owner")
                == .invalid(field: "role", Phrase("Choose one of the options.")))
    }

    @Test func `new secrets come with their use and their state`() throws {
        let address = "https://portal.example"
        try expectPage(has: [
            "Give Bob this link", "\(address)/my/join?code=ab", "Bearer drec_cd",
            "/v1/acting/A4/readings", "does not work yet",
        ]) {
            let notice =
                InvitationView(name: "Bob", code: "ab", address: address).notice
                + TokenView(token: "drec_cd", account: Sample.own, address: address, pending: "ef")
                .notice
            return PeopleView(model: try model(), notice: notice).page
        }
    }

    @Test func `ending an access lists its consequences`() throws {
        let keys = try (2...5).map { try Sample.key($0) }
        var leftovers = KeyRemoval.Leftovers()
        leftovers.keys = Array(keys.dropFirst())
        leftovers.recoveries = [Sample.own]
        let effects = AccessEnding.Effects(
            key: keys[0],
            holders: [
                keys[0]: KeyHolder(kind: .person, name: "Eve"),
                keys[1]: KeyHolder(kind: .token, name: "Logger"),
                keys[2]: KeyHolder(kind: .person, name: "Kim"),
            ], leftovers: leftovers, mayHaveSheet: true)
        try expectPage(has: [
            "Eve will no longer", "Keep Logger (API token)", "Keep the key file",
            "Also end the access of Kim", "will be cancelled", "Anyone with the recovery sheet",
        ]) { AccessEndingView(model: effects, names: try model().names).page }
    }

    @Test func `an ended key takes its descendants along, except those behind a spared key`() throws
    {
        let keys = try (1...7).map { try Sample.key($0) }
        var lineage = KeyLineage()
        lineage.record([keys[1], keys[6]], signedBy: [keys[0], keys[1], keys[6]])
        // A maker cannot hide by signing last.
        lineage.record([keys[2]], signedBy: [keys[2], keys[1]])
        lineage.record([keys[3]], signedBy: [keys[2], keys[3]])
        lineage.record([keys[4]], signedBy: [keys[1], keys[4]])
        lineage.record([keys[5]], signedBy: [keys[4], keys[5]])
        #expect(lineage.family(of: [keys[1]]) == Set(keys[1...5]))
        #expect(lineage.family(of: [keys[1]], sparing: [keys[4]]) == Set(keys[1...3]))
    }
}
