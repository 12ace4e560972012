import Ledger
package import Primitives
package import Wire

/// Whether a change by governance holds.
package enum GovernanceStatus: String, CaseIterable, Sendable {
    /// A later one took its place.
    case past
    case inForce
    case pending

    /// - Parameter current: when the one in force took effect, nil where there is none.
    package init(effective: UInt64, current: UInt64?) {
        guard let current else {
            self = .pending
            return
        }
        self = effective == current ? .inForce : effective < current ? .past : .pending
    }
}

/// The network's parameters from a moment on.
package struct ParametersRecord: Sendable {
    package let effective: Timestamp
    package let status: GovernanceStatus
    package let value: ProtoParameters

    package init(effective: Timestamp, status: GovernanceStatus, value: ProtoParameters) {
        self.effective = effective
        self.status = status
        self.value = value
    }
}

/// A country's yield from a moment on.
package struct YieldRecord: Sendable {
    /// Where a yield stands in the list of all of them: by country, then by time.
    package struct Position: Hashable, Sendable {
        package let country: CountryCode
        package let effective: Timestamp

        package init(country: CountryCode, effective: Timestamp) {
            self.country = country
            self.effective = effective
        }
    }

    package let position: Position
    package let status: GovernanceStatus
    package let value: ProtoYield

    package init(position: Position, status: GovernanceStatus, value: ProtoYield) {
        self.position = position
        self.status = status
        self.value = value
    }
}

/// Who may act for an account, or might until the delegation ended.
package struct DelegationRecord: Sendable {
    package let delegate: AccountID
    package let value: ProtoDelegationValue

    package init(delegate: AccountID, value: ProtoDelegationValue) {
        self.delegate = delegate
        self.value = value
    }
}

/// Reads whose mint was deferred.
package struct EvidenceRecord: Sendable {
    /// The entry that recorded them.
    package let entry: LogIndex
    package let value: ProtoEvidenceValue

    package init(entry: LogIndex, value: ProtoEvidenceValue) {
        self.entry = entry
        self.value = value
    }
}

extension ParametersRecord: Described {
    package static let fields = Fields<ParametersRecord>("Parameters") {
        Field("effective", "In force from", .time) { $0.effective.rawValue }
        Field("status", "Status", GovernanceStatus.kind) { $0.status.rawValue }
        Field("parameters", "Parameters", .record(GovernanceActions.parameters)) { $0.value }
    }
}

extension YieldRecord: Described {
    package static let fields = Fields<YieldRecord>("Yield") {
        Field("country", "Country", .country) { $0.position.country.description }
        Field("effective", "In force from", .time) { $0.position.effective.rawValue }
        Field("status", "Status", GovernanceStatus.kind) { $0.status.rawValue }
        GovernanceActions.yield.of { $0.value }
    }
}

extension GovernanceStatus {
    fileprivate static var kind: Kind<String> { .word(allCases.map(\.rawValue)) }
}

extension DelegationRecord: Described {
    package static let fields = Fields<DelegationRecord>("Delegation") {
        Field("delegate", "Delegate", .account) { $0.delegate.rawValue }
        Field("roles", "Roles", .roles) { $0.value.roles }
        Field("validFromEntry", "Valid from", .entry) { $0.value.addedAt }
        Field("validUntilEntry", "Valid until", .entryOrNone) { $0.value.removedAt }
    }
}

extension EvidenceRecord: Described {
    package static let fields = Fields<EvidenceRecord>("DeferredEvidence") {
        Field("entry", "Entry", .entry) { $0.entry.rawValue }
        Field("account", "Account", .account) { $0.value.account }
        Field("readsRoot", "Root of the readings", .hash) { $0.value.readsRoot }
        Field("readsCount", "Readings", .small) { $0.value.count }
        Field("mintedByEntry", "Issued by", .entryPlusOne) { $0.value.mintedAt }
        Field("waitingRows", "Waiting rows", CertificateActions.rowRuns) {
            RowMarks($0.value.waiting).runs
        }
        Field("waitingWattHours", "Waiting", Kind.wattHours.later) { $0.value.waitingWattHours }
        Field("laterMints", "Issued later", Kind.list(.record(laterMint)).later { $0.isEmpty }) {
            $0.value.laterMints
        }
        Field("openToOthers", "Any account may issue them", Kind.flag.later { !$0 }) {
            $0.value.isOpenToOthers
        }
    }

    private static let laterMint = Fields<ProtoLaterMint>("LaterMint") {
        Field("entry", "Ledger entry", .entry) { $0.entry }
        Field("rows", "Rows", CertificateActions.rowRuns) { $0.rows }
    }
}
