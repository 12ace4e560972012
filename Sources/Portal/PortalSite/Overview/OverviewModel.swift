import AccountPages
import Client
import FleetPages
import FormData
import Ledger
import LedgerSchema
import Localization
import PortalAutomation
import PortalCore
import PortalImports
import PortalKit
import Primitives
import TradePages
import Wire
import Workflows

/// The state of an account and its clients, and the work that awaits the user.
struct OverviewModel: Sendable {
    /// The whole network's figures, for its administrators.
    struct Network: Sendable {
        let certifiedWattHours: UInt64
        let accounts: UInt64
        let devices: UInt64
    }

    let now: Timestamp
    /// With only its own totals.
    var account: FleetAccount
    /// Of the account and ``clients`` together.
    var totals: AccountTotals
    var clients: [FleetAccount] = []
    /// The kinds of work that this user does for others.
    var duties: [OpenWork] = []
    var network: Network?
    /// Of the account's and its clients' devices.
    var progress: FleetProgress = .init()
    /// Of the owners who have sent this reviewer papers.
    var reviewed: FleetProgress = .init()
    /// The devices with the most waiting energy.
    var listedDevices: [DeviceProgress] = []
    var deviceNames: [DeviceID: String] = [:]
    var names: AccountNames = .init()
    var milestones: AccountMilestones = .init()
    var sales: [OpenSale] = []
    /// Whether the user acts for a client.
    var isClient: Bool = false
    /// The name of an account that manages this one's devices, but may not sell for it.
    var possibleSeller: String?
    /// The number of the user's other clients whose energy waits for the user.
    var otherWaitingClients: Int = 0
    var isMember: Bool = false
    /// The proposals that await this member's vote.
    var votes: Int = 0
    var hasUnprintedSheet = false
    var applications = 0
    var offersFacilities: Bool = false
    /// Entries that follow from neither the totals nor the uploads.
    var reminders: [Attention] = []
    /// The results of standing orders' latest runs.
    var orders: [(note: Phrase, hasFailed: Bool)] = []
    /// The account's recent reservations that ended before their time.
    var endedReservations: [(entry: LogIndex, state: Phrase)] = []
    var unconfirmedAddress: String?
    var news: NoticeList?
    var files: JobListModel?
    var activity: ActivityModel?

    var generates: Bool { account.kind.mayOwnDevices || !totals.devices.counts.isEmpty }
}
