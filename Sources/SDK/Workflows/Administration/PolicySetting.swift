package import Localization
import Wire

/// One number of the attestors' quorum and the market's fees, for the command and the form.
package struct PolicySetting: Sendable {
    package let name: String
    package let label: Phrase
    /// The digits behind the point that people type, such as 4 for a percentage kept in ppm.
    package let decimals: Int
    let value: any WritableKeyPath<ProtoRoutePolicy, UInt64> & Sendable

    package static let all: [PolicySetting] = [
        Self("auditors", Phrase("Minimum auditors"), \.auditorCount, decimals: 0),
        Self("operators", Phrase("Minimum operators"), \.operatorCount, decimals: 0),
        Self("buyerFee", Phrase("Buyer’s fee, %"), \.buyerFeePpm, decimals: 4),
        Self("sellerFee", Phrase("Seller’s fee, %"), \.sellerFeePpm, decimals: 4),
        Self("burn", Phrase("Burnt share of fees, %"), \.burnPpm, decimals: 4),
        Self("floor", Phrase("Minimum supply after burning, EDM"), \.floor, decimals: 6),
        Self("bond", Phrase("Attestor’s bond, EDM"), \.attestorBond, decimals: 6),
    ]

    private init(
        _ name: String, _ label: Phrase,
        _ value: any WritableKeyPath<ProtoRoutePolicy, UInt64> & Sendable, decimals: Int
    ) {
        self.name = name
        self.label = label
        self.value = value
        self.decimals = decimals
    }
}

extension ProtoRoutePolicy {
    fileprivate var auditorCount: UInt64 {
        get { UInt64(auditors) }
        set { auditors = UInt32(clamping: newValue) }
    }

    fileprivate var operatorCount: UInt64 {
        get { UInt64(operators) }
        set { operators = UInt32(clamping: newValue) }
    }
}
