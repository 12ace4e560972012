import Ledger
import LedgerSchema
import Primitives
import SampleNetworks
import Testing
import Wire

/// The I-REC registry. It cannot see the ledger, and knows only what tasks tell people to do there.
struct ModelRegistry {
    struct Certificate {
        let number: UInt64
        var keeper: AccountID
        var beneficiary: AccountID?
    }

    /// The live certificates, by their MWh.
    var certificates: [DRECRange: Certificate] = [:]
    private(set) var recalled: Set<DRECRange> = []
    private(set) var steps: Set<ProtoRegistryStep> = []
    private var lastNumber: UInt64 = 0

    /// Takes a task's step for its first MWh, and returns the action that reports it.
    mutating func perform(_ task: RegistryTask, refuses: Bool) -> SampleNetworks.Action {
        let unit = task.range.megawattHours[0]
        let known = certificates[unit]
        steps.insert(task.step)
        switch task.step {
        case .apply:
            #expect(known == nil, "\(unit) is applied for twice")
            lastNumber += 1
            if !refuses {
                certificates[unit] = Certificate(number: lastNumber, keeper: task.account)
            }
        case .record: return SampleNetwork.recordIRECs(unit, from: known?.number)
        case .retire:
            #expect(known?.beneficiary == task.party)
            return SampleNetwork.retireIRECs(unit)
        case .report: recalled.insert(unit)
        default:
            #expect(known?.keeper == task.account && known?.beneficiary == nil, "\(task)")
            if task.step == .redeem { certificates[unit]?.beneficiary = task.party }
            if task.step == .transfer, let party = task.party { certificates[unit]?.keeper = party }
        }
        let readers = task.step == .transfer ? [task.party].compactMap { $0?.rawValue } : []
        return SampleNetwork.report(task.step, of: ProtoRange(unit), to: readers)
    }
}

extension DRECRange {
    var megawattHours: [DRECRange] {
        touchedEACs.compactMap { DRECRange(series: series, eacs: $0...$0) }
    }
}
