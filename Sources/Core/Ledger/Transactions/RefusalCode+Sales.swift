extension RefusalCode {
    /// The sentence for a refusal about documents, sales or oversight (L39 to L44).
    var salesSentence: String {
        switch self {
        case .documentInvalid: "The document's kind, readers or thread do not fit."
        case .documentUnknown: "The document is missing, withdrawn, or not this account's."
        case .documentFixed: "Only project pages and device papers can be replaced."
        case .documentStale: "The document or a device has changed since it was sent for review."
        case .requestUsed: "The request has already been accepted, or is older than 30 days."
        case .escrowInvalid: "The payment deadline is out of bounds, or the energy is attested."
        case .saleClosed: "The sale is unknown or already settled."
        case .stepNotAllowed: "This account cannot take this step of the sale now."
        case .deviceSuspended: "The device is suspended."
        case .recoveryRefused: "The takeover key cannot be replaced this way now."
        case .reviewerLimitReached: "The reviewer would approve more than its limit for a year."
        case .approvalMissing: "No approval covers the readings that wait."
        case .recallInvalid: "This account cannot take this step of the recall now."
        case .inspectionInvalid: "This account cannot take this step of the inspection now."
        case .replacementsOwed: "A recall restricts this producer."
        case .suspendedRecently: "This account cannot act against the same party again yet."
        case .quorumAtRisk: "One account could then decide alone, or the active ones not at all."
        case .partyToDispute: "A party to the sale, reservation or recall cannot decide on it."
        default: "The new keys' consent is invalid or has expired."
        }
    }
}
