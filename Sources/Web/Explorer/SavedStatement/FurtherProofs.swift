import LedgerSchema
import Primitives
import Verifier

/// What the proofs beside a redemption's own add to its statement.
struct FurtherProofs {
    /// One of the redeemer's account, and one of devices.
    static let limit: Int = 2

    private let account: AccountID
    private let sources: Set<DeviceID>
    /// The redeemer's legal name; empty unless it is proved.
    private(set) var name: String = ""
    /// Ascending by device and time.
    private(set) var revisions: [DeviceRevision] = []

    init(of statement: ProofStatement, by account: AccountID) {
        self.account = account
        sources = Set(statement.allSources.map(\.device))
    }

    /// The revisions of each device, ascending.
    var devices: [[DeviceRevision]] {
        Dictionary(grouping: revisions, by: \.device).sorted { $0.key < $1.key }.map(\.value)
    }

    /// Adds a proof if it holds, and is about the redeemer or about devices of the redemption.
    mutating func add(_ proof: [UInt8], genesis: [UInt8]) -> Bool {
        guard let proved = ProofCheck.report(on: proof, genesis: genesis).statement else {
            return false
        }
        if let redeemer = proved.account, redeemer.id == account {
            name = redeemer.legalName
            return true
        }
        guard !proved.revisions.isEmpty, sources.isSuperset(of: proved.revisions.map(\.device))
        else { return false }
        revisions = proved.revisions
        return true
    }
}

extension ProofStatement {
    /// The readings, if they are all that ever backed the D-RECs, and otherwise none.
    var allSources: [Source] {
        let isChanged: Bool =
            worst?.verdict.isFault == true || !refills.isEmpty
            || sources.contains(where: \.isWithdrawn)
        return isChanged ? [] : sources
    }

    /// From the start of the first of ``allSources`` to the end of the last, in seconds.
    var generationPeriod: Range<UInt64>? {
        let windows: [Range<UInt64>] = allSources.map(\.wholeWindow)
        guard let start = windows.map(\.lowerBound).min(), let end = windows.map(\.upperBound).max()
        else { return nil }
        return start..<end
    }

    /// The kWh of each note that a statement lists.
    var notedAmounts: [(note: Standing.Note, kilowattHours: UInt64)] {
        standing.flatMap(\.parts).noted.filter { $0.note != .registryNumber }
    }
}
