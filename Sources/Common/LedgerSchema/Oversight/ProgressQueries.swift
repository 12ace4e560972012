package import Ledger
package import Primitives

/// The queries by which a portal shows what waits, and whose turn it is.
package protocol ProgressQueries {
    /// - Parameter devices: nil for all of the owner's.
    func progress(of owner: AccountID, among devices: DeviceRanges?, at time: Timestamp) throws
        -> [DeviceProgress]
    /// The day, by each device's own calendar, of its first reading that is not issued.
    func firstWaitingDays(of owner: AccountID, among devices: DeviceRanges, at time: Timestamp)
        throws -> [DeviceID: Timestamp]
    func milestones(of account: AccountID, at time: Timestamp) throws -> AccountMilestones
    /// The device papers that an account has sent or received, with their replies, newest first.
    func papers(of party: AccountID) throws -> [DocumentRecord]
    /// An account's delegations by delegate, those that ended too.
    func delegations(of account: AccountID, after: AccountID?, limit: Int) throws
        -> [DelegationRecord]
    var ledgerState: any StateReader { get }
}
