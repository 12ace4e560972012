package import Primitives
package import Wire

extension ProtoParameters {
    package static let productionNoticeSeconds: UInt64 = 7 * Timestamp.secondsPerDay
    package static let productionHistorySeconds: UInt64 = 366 * Timestamp.secondsPerDay

    /// The same with the settings of a network whose certificates are meant to be sold. Stricter
    /// settings stay.
    ///
    /// - Parameter isShared: whether no account holds a quorum of the seats alone.
    package func forProduction(approvalsFrom start: Timestamp, isShared: Bool) -> ProtoParameters {
        var parameters: ProtoParameters = requiringApprovals(from: start)
        parameters.minimumDelaySeconds = Swift.max(
            minimumDelaySeconds, Self.productionNoticeSeconds)
        parameters.historyLimitSeconds = Swift.min(
            historyLimitSeconds, Self.productionHistorySeconds)
        if isShared { parameters.sharedControl = 1 }
        return parameters
    }
}

extension GenesisDocument {
    /// Makes it found a production network.
    package mutating func useProductionParameters() {
        parameters = parameters.forProduction(
            approvalsFrom: founded, isShared: authoritySet.isShared)
    }
}
