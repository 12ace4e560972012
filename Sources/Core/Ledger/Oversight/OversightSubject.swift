package import Primitives
package import Wire

/// An account or a device, which can be reviewed and suspended.
package enum OversightSubject: Hashable, Sendable {
    case account(AccountID)
    case device(DeviceID)

    /// Nil for a key of another kind.
    package init?(suspensionKey key: StateKey) {
        guard key.kind == .suspension else { return nil }
        self = key.word0 == 0 ? .account(AccountID(key.word1)) : .device(DeviceID(key.word1))
    }

    fileprivate func key(_ kind: StateKind) -> StateKey {
        switch self {
        case .account(let id): StateKey(kind, 0, id.rawValue)
        case .device(let id): StateKey(kind, 1, id.rawValue)
        }
    }
}

extension ProtoSuspensionReason {
    /// Whether the energy may be false. A stolen key says nothing about earlier readings.
    package var doubtsEnergy: Bool {
        switch self {
        case .underInvestigation, .falseData, .duplicate, .falseIdentity: true
        case .keyCompromised, .other, .unspecified, .UNRECOGNIZED: false
        }
    }
}

extension StateKey {
    package static func review(_ subject: OversightSubject) -> StateKey { subject.key(.review) }

    package static func suspension(_ subject: OversightSubject) -> StateKey {
        subject.key(.suspension)
    }
}

extension StateReader {
    /// Nil also for an account that was suspended before rules 8.
    package func suspension(of subject: OversightSubject) throws -> ProtoSuspensionValue? {
        try message(ProtoSuspensionValue.self, for: .suspension(subject))
    }

    package func hasSuspendedDevices() throws -> Bool {
        try first(
            atOrAfter: .suspension(.device(DeviceID(0))),
            upTo: .suspension(.device(DeviceID(.max)))) != nil
    }

    /// The latest review, unless it has lapsed: the device is no longer the one that was reviewed,
    /// or the reviewer is suspended or banned.
    package func validReview(of subject: OversightSubject) throws -> ProtoReviewValue? {
        guard let review = try message(ProtoReviewValue.self, for: .review(subject)) else {
            return nil
        }
        if case .device(let id) = subject {
            guard let device = try lastRevision(of: id)?.value else { return nil }
            // Under rules 9 an approval outlasts most revisions (L47).
            guard
                try device.entry <= review.entry
                    || device.details.capacityWatts <= baseline(of: id).approval.watts
            else { return nil }
        }
        return try standing(ofReviewer: AccountID(review.reviewer)) == .active ? review : nil
    }
}
