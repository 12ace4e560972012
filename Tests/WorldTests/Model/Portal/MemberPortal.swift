import Foundation

/// The member's portal, and everything that users have set up in it.
final class MemberPortal {
    struct Session {
        let browser: Browser
        var lastUse: Date
    }

    struct Token {
        let secret: String
        let created: Date
    }

    var running: RunningMember.Portal {
        didSet { for session in sessions.values { session.browser.port = port } }
    }
    let vendor: StandInVendor
    /// By account.
    var sessions: [String: Session] = [:]
    /// By account.
    var tokens: [String: Token] = [:]
    var sources: [Source] = []
    /// By account, where a user has changed it.
    var passwords: [String: String] = [:]
    /// The devices to which a plant's counter was linked by mistake.
    var strayLinks: [(plant: Plant, device: Device)] = []
    var scripts: [Script] = []
    var orders: [Order] = []

    init(_ portal: RunningMember.Portal, _ vendor: StandInVendor) {
        running = portal
        self.vendor = vendor
    }

    var port: Int { running.port }
}

/// A vendor's site or an inbox that feeds one device.
final class Source {
    enum Kind { case vendor, counters, payments }

    let kind: Kind
    let device: Device
    /// The plant that it measures.
    var plant: Plant
    /// The URL of its page.
    let path: String
    /// Empty for a vendor.
    var secret: String
    /// The local midnight from which its days have yet to be found on the ledger.
    var dueFrom = Date.distantFuture
    /// The hour of its logger's next sample.
    var nextSample = Date.distantFuture
    /// The payments that it was sent, and that nobody had a reason to refuse since.
    var payments: [Date: Int] = [:]

    init(_ kind: Kind, for device: Device, path: String, secret: String) {
        self.kind = kind
        self.device = device
        plant = device.plant
        self.path = path
        self.secret = secret
    }
}

/// A standing order for a share of an account's D-RECs.
struct Order {
    let account: String
    /// Nil if it redeems.
    let recipient: String?
    let percent: Int
    /// Identifies it on the page of orders.
    let key: String
}
