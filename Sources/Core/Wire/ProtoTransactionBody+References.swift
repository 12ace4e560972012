extension ProtoTransactionBody.OneOf_Action {
    /// The same action with its one reference set to an entry; nil if it has no such field, or the
    /// field is set already.
    package func referring(to entry: UInt64) -> Self? {
        switch self {
        case .commitDocument(var action) where action.thread == 0:
            action.thread = entry + 1
            return .commitDocument(action)
        case .recall(var action) where action.hasTerms && action.terms.document == 0:
            action.terms.document = entry
            return .recall(action)
        case .inspect(var action) where action.step == .findings:
            guard action.findings.count == 1, action.findings[0].document == 0 else { return nil }
            action.findings[0].document = entry + 1
            return .inspect(action)
        case .inspect(var action) where action.document == 0:
            action.document = entry
            return .inspect(action)
        case .reviewDocument(var action) where action.document == 0:
            action.document = entry
            return .reviewDocument(action)
        case .commentOnProposal(var action) where action.proposal == 0:
            action.proposal = entry
            return .commentOnProposal(action)
        default: return nil
        }
    }
}
