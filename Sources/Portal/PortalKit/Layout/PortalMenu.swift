import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import Wire

/// The pages that a user can open, divided into daily work and the rest.
struct PortalMenu {
    struct Entry {
        let path: PortalURL
        let icon: Icon
        let name: HTML
        var isUseful: Bool = true
        var isDaily: Bool = true

        init(_ path: PortalURL, _ icon: Icon, _ name: HTML) {
            self.path = path
            self.icon = icon
            self.name = name
        }

        fileprivate func shown(if isUseful: Bool = true, daily isDaily: Bool = true) -> Entry {
            var entry: Entry = self
            entry.isUseful = isUseful
            entry.isDaily = isDaily
            return entry
        }
    }

    /// More, Settings and Help make it ten.
    private static let mainLimit: Int = 7

    private(set) var main: [Entry] = []
    private(set) var more: [Entry] = []

    init(for visitor: Visitor) {
        let groups: [[Entry]] = [
            [Entry(.overview, .home, tr("Overview"))], Self.oversight(visitor),
            Self.fleet(visitor), Self.trading(visitor), Self.account(visitor),
        ]
        for entry in groups.joined() where entry.isUseful {
            if entry.isDaily, main.count < Self.mainLimit {
                main.append(entry)
            } else {
                more.append(entry)
            }
        }
    }

    private static func oversight(_ visitor: Visitor) -> [Entry] {
        let mayAwaitAttestors: Bool = visitor.generates && visitor.networkUsesRegistries
        return [
            Entry(.network, .globe, tr("Network"))
                .shown(if: visitor.isInitiative || visitor.isMember),
            Entry(.reviews, .scales, tr("Reviews")).shown(if: visitor.isReviewer),
            Entry(.attestations, .check, tr("Attestations"))
                .shown(if: visitor.isAttestor || mayAwaitAttestors, daily: visitor.isAttestor),
            Entry(.registry, .inbox, tr("Registry")).shown(if: visitor.isRegistry),
        ]
    }

    private static func fleet(_ visitor: Visitor) -> [Entry] {
        let hasClients: Bool = visitor.maySponsor || visitor.isClient && visitor.ownKind.maySponsor
        let sendsPapers: Bool =
            visitor.generates && !visitor.isReviewer && visitor.roles.contains(.devices)
        return [
            Entry(.clients, .people, tr("Clients"))
                .shown(if: hasClients, daily: !visitor.isAttestor),
            Entry(.devices, .device, tr("Devices")).shown(if: visitor.generates),
            Entry(.readings, .chart, tr("Readings")).shown(if: visitor.generates),
            Entry(.sources, .plug, tr("Sources")).shown(if: visitor.maySeeSources, daily: false),
            Entry(.projects, .sun, tr("Projects")).shown(if: visitor.generates),
            Entry(.papers, .scales, tr("Device papers")).shown(if: sendsPapers, daily: false),
        ]
    }

    private static func trading(_ visitor: Visitor) -> [Entry] {
        let holds: Bool = !visitor.judges
        let trades: Bool = holds && visitor.roles.contains(.trading)
        let buys: Bool = holds && !visitor.generates
        return [
            Entry(.market, .tag, tr("Market"))
                .shown(if: holds || visitor.isInitiative, daily: buys),
            Entry(.certificates, .document, tr("Certificates")).shown(if: holds),
            Entry(.sales, .money, tr("Purchases")).shown(if: trades && buys),
            Entry(.sales, .tag, tr("Sales")).shown(if: trades && !buys),
            Entry(.earnings, .money, tr("Earnings")).shown(if: trades && !buys),
            Entry(.reports, .chart, tr("Reports")).shown(if: trades, daily: buys),
            Entry(.statements, .check, tr("Statements")).shown(if: holds, daily: buys),
            Entry(.reservations, .inbox, tr("Reservations")).shown(if: holds, daily: false),
        ]
    }

    private static func account(_ visitor: Visitor) -> [Entry] {
        [
            Entry(.cases, .inbox, tr("Cases"))
                .shown(if: visitor.roles.contains(.admin), daily: visitor.judges),
            Entry(.notifications, .bell, tr("Notifications")),
            Entry(.people, .people, tr("People")).shown(daily: false),
            Entry(.activity, .clock, tr("Activity")).shown(daily: false),
        ]
    }
}
