import Wire

/// What an event of the stream is about.
package enum EventKind: String, CaseIterable, Sendable {
    /// A block is final, and all its events have been told.
    case block
    /// An account, devices or a project came into being.
    case registration
    /// A key, a delegation, a profile, or a status of an account or a device changed.
    case change
    /// Reads were accepted, withdrawn or reviewed.
    case reads
    /// Energy became D-RECs.
    case mint
    case trade
    case redemption
    case retirement
    /// Energy was asked for before it is generated, or that was answered or changed.
    case reservation
    /// Readings came to be attested, or an attestation was given or taken back.
    case verification
    /// Energy lacks evidence, or is recalled.
    case freeze
    /// An official registry was asked for certificates, or has answered.
    case certificate
    /// Energy was offered or sold, or units of account moved.
    case sale
    /// Parameters, yields, or who the authorities are.
    case governance
    /// A document was sent, replaced, withdrawn or reviewed.
    case document

    init(of moved: ProtoLotsMoved) {
        self =
            switch moved.action {
            case .redeem: .redemption
            case .retire: .retirement
            case .offer, .withdrawOffer, .sell, .escrow, .deliver, .cancelSale: .sale
            case .request, .release: .certificate
            case .mark: .freeze
            case .trade, .replace, .unspecified, .UNRECOGNIZED: .trade
            }
    }
}
