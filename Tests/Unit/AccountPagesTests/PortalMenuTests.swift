import Ledger
import Localization
import Markup
import Primitives
import Testing
import Wire

@testable import PortalCore
@testable import PortalKit
@testable import PortalSamples

struct PortalMenuTests {
    private typealias Sample = AccessSamples

    private func visitor(
        _ kind: ProtoAccountKind, _ roles: KeyRoles = .all, forClient: Bool = false
    ) throws -> Visitor {
        let own: AccountID = kind == .initiative ? .initiative : Sample.own
        return Visitor(
            name: "Ann", login: "ann", account: forClient ? Sample.other : own, accountName: "Hill",
            own: own, ownKind: kind, key: try Sample.signingKey(1), roles: roles, sheet: nil,
            hasSecond: false, needsSecond: false, since: Sample.june(1))
    }

    @Test(arguments: ProtoAccountKind.allCases, [true, false])
    func `no combination of roles has more than seven entries before More, Settings and Help`(
        kind: ProtoAccountKind, forClient: Bool
    ) throws {
        for bits in 1...KeyRoles.all.rawValue {
            var user: Visitor = try visitor(kind, KeyRoles(rawValue: bits), forClient: forClient)
            user.isMember = true
            user.networkUsesRegistries = true
            #expect(PortalMenu(for: user).main.count <= 7)
        }
    }

    @Test func `daily work comes first`() throws {
        let selling: [PortalURL] = [
            .overview, .devices, .readings, .projects, .certificates, .sales, .earnings,
        ]
        let buying: [PortalURL] = [
            .overview, .market, .certificates, .sales, .reports, .statements, .notifications,
        ]
        #expect(PortalMenu(for: try visitor(.developer)).main.map(\.path) == selling)
        #expect(PortalMenu(for: try visitor(.buyer)).main.map(\.path) == buying)
    }

    @Test func `daily work that does not fit is under More`() throws {
        let expected: [PortalURL] = [
            .sources, .papers, .market, .earnings, .reports, .statements, .reservations, .cases,
            .notifications, .people, .activity,
        ]
        #expect(PortalMenu(for: try visitor(.aggregator)).more.map(\.path) == expected)
    }
}
