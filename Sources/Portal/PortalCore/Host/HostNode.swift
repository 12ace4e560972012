package import Ledger
package import Primitives

/// The parts of its own node that the portal uses without HTTP.
package struct HostNode: Sendable {
    /// A device, as the portal's file knows it.
    package typealias Device = (owner: AccountID, externalIDHash: Digest)

    /// A page of sales: the threads to show, the number of unanswered requests of each buyer who
    /// has too many to show, and the end of the next page.
    package typealias SalesList = (threads: [LogIndex], counted: [AccountID: Int], next: LogIndex?)

    private static let pause = Duration.milliseconds(200)

    package let ledger: any HostLedger
    package let chain: any HostChain
    /// Whether the node began from a snapshot.
    package let lacksHistory: Bool
    package let usesRegistries: @Sendable () async throws -> Bool
    package let usesEDM: @Sendable () async throws -> Bool
    package let isTrial: @Sendable () async throws -> Bool
    /// Returns when the node has every block that was final at the call, and throws if too few
    /// authorities respond.
    package let catchUp: @Sendable () async throws -> Void
    /// Whether the authorities may have given up lost blocks since a time, as far as is known yet.
    package let mayHaveLostBlocks: @Sendable (_ since: Timestamp) -> Bool
    /// Returns when that is known for good, and throws if it takes too long.
    package let awaitNewsOfLostBlocks: @Sendable (_ since: Timestamp) async throws -> Void
    /// The roots of all erased profiles; nil if there are still as many as the argument says.
    package let erasedProfiles: @Sendable (Int?) async throws -> [Digest]?
    package let devicesWithProfiles: @Sendable (Set<Digest>) async throws -> [Device]
    package let ownedDevices: @Sendable (AccountID) async throws -> DeviceRanges
    /// The private fields of each device. The caller must check who may see them.
    package let deviceProfiles: @Sendable ([DeviceID], Timestamp) async throws -> [[String: String]]
    /// A document's contents if this node has a copy. The caller must check who may see them.
    package let heldDocument: @Sendable (LogIndex) async throws -> Document?
    /// An account's purchases and sales before an entry, or only those of one buyer.
    package let salesList:
        @Sendable (AccountID, _ buyer: AccountID?, _ end: LogIndex?, _ limit: Int) async throws ->
            SalesList

    /// No query has a default, because a forgotten one would show empty lists without an error.
    package init(
        ledger: any HostLedger, chain: any HostChain, lacksHistory: Bool,
        usesRegistries: @escaping @Sendable () async throws -> Bool,
        usesEDM: @escaping @Sendable () async throws -> Bool,
        isTrial: @escaping @Sendable () async throws -> Bool,
        catchUp: @escaping @Sendable () async throws -> Void,
        mayHaveLostBlocks: @escaping @Sendable (Timestamp) -> Bool,
        awaitNewsOfLostBlocks: @escaping @Sendable (Timestamp) async throws -> Void,
        erasedProfiles: @escaping @Sendable (Int?) async throws -> [Digest]?,
        devicesWithProfiles: @escaping @Sendable (Set<Digest>) async throws -> [Device],
        ownedDevices: @escaping @Sendable (AccountID) async throws -> DeviceRanges,
        deviceProfiles:
            @escaping @Sendable ([DeviceID], Timestamp) async throws -> [[String: String]],
        heldDocument: @escaping @Sendable (LogIndex) async throws -> Document?,
        salesList:
            @escaping @Sendable (AccountID, AccountID?, LogIndex?, Int) async throws -> SalesList
    ) {
        self.ledger = ledger
        self.chain = chain
        self.lacksHistory = lacksHistory
        self.usesRegistries = usesRegistries
        self.usesEDM = usesEDM
        self.isTrial = isTrial
        self.catchUp = catchUp
        self.mayHaveLostBlocks = mayHaveLostBlocks
        self.awaitNewsOfLostBlocks = awaitNewsOfLostBlocks
        self.erasedProfiles = erasedProfiles
        self.devicesWithProfiles = devicesWithProfiles
        self.ownedDevices = ownedDevices
        self.deviceProfiles = deviceProfiles
        self.heldDocument = heldDocument
        self.salesList = salesList
    }

    /// Background work calls this first: on an old state it would skip or repeat things.
    package func waitUntilCaughtUp() async throws {
        while true {
            do {
                return try await catchUp()
            } catch {
                try await Task.sleep(for: HostNode.pause)
            }
        }
    }
}
