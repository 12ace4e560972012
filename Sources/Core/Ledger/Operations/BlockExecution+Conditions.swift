import Primitives
import Wire

extension StateKey {
    fileprivate static func lastChange(_ subject: ProtoConditionSubject, _ number: UInt64)
        -> StateKey
    {
        StateKey(.lastChange, UInt64(subject.rawValue), number)
    }

    /// Stands for all changes under rules that did not record them.
    fileprivate static let unrecordedChanges: StateKey = .lastChange(.unspecified, 0)
}

/// A condition refuses a transaction whose subject has changed since its author read it (L85).
extension BlockExecution {
    func checkConditions(of body: ProtoTransactionBody) throws {
        guard !body.conditions.isEmpty else { return }
        let recordedFrom: UInt64 = try firstRecordedEntry()
        for (index, condition) in body.conditions.enumerated() {
            let field: String = "conditions[\(index)]"
            // A node that lags refuses this too, so it must not count as outdated, which is final.
            guard condition.readBefore <= nextIndex.rawValue else {
                throw Refusal(
                    .groupInvalid, "\(field).read_before", "The log has fewer entries.",
                    limit: nextIndex.rawValue)
            }
            let unchangedFrom: UInt64 = try lastChange(of: condition, field) ?? recordedFrom
            guard unchangedFrom <= condition.readBefore else {
                throw Refusal(
                    .conditionOutdated, field, "It must be read after entry \(unchangedFrom - 1).",
                    limit: unchangedFrom - 1)
            }
        }
    }

    /// - Parameter number: of a thread, that of its first document.
    mutating func noteChange(of subject: ProtoConditionSubject, _ number: UInt64) {
        guard rules.hasOperations else { return }
        var value: ProtoLastChangeValue = .init()
        value.unchangedFrom = indexAfter
        set(value, for: .lastChange(subject, number))
    }

    mutating func noteChange(of sale: ProtoSaleValue) throws {
        guard rules.hasOperations, let thread = try thread(ofDocument: sale.request) else { return }
        noteChange(of: .thread, thread)
    }

    /// At the end of the first block with operations, in a network that began without them.
    mutating func noteUnrecordedChanges() throws {
        guard rules.hasOperations, try state.value(for: .unrecordedChanges) == nil else { return }
        var value: ProtoLastChangeValue = .init()
        value.unchangedFrom = try firstRecordedEntry()
        if value.unchangedFrom > 0 { set(value, for: .unrecordedChanges) }
    }

    private func firstRecordedEntry() throws -> UInt64 {
        if let known = try state.message(ProtoLastChangeValue.self, for: .unrecordedChanges) {
            return known.unchangedFrom
        }
        return try state.rules(at: Timestamp(0)).hasOperations ? 0 : context.logSize
    }

    /// The entry after the subject's last change; nil if none is recorded.
    private func lastChange(of condition: ProtoCondition, _ field: String) throws -> UInt64? {
        var number: UInt64 = condition.number
        switch condition.subject {
        case .thread:
            let sale: ProtoSaleValue? = try state.message(
                ProtoSaleValue.self, for: .sale(LogIndex(number)))
            guard let thread = try thread(ofDocument: sale?.request ?? number) else {
                throw Refusal(.documentUnknown, "\(field).number")
            }
            number = thread
        case .device:
            guard let revision = try state.lastRevision(of: DeviceID(number)) else {
                throw Refusal(.deviceUnknown, "\(field).number")
            }
            return revision.value.entry + 1
        case .reservation:
            guard try state.value(for: .reservation(LogIndex(number))) != nil else {
                throw Refusal(.reservationUnknown, "\(field).number")
            }
        case .documents: _ = try requireAccount(AccountID(number), "\(field).number")
        case .unspecified, .UNRECOGNIZED: throw Refusal(.groupInvalid, "\(field).subject")
        }
        let key: StateKey = .lastChange(condition.subject, number)
        return try state.message(ProtoLastChangeValue.self, for: key)?.unchangedFrom
    }

    private func thread(ofDocument number: UInt64) throws -> UInt64? {
        try state.document(LogIndex(number)).map { $0.thread == 0 ? number : $0.thread - 1 }
    }
}
