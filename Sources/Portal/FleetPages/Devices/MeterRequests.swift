import Localization
import Primitives
import Synchronization
import Wire

/// New meters in attested pools that await a metering operator. The ledger wants the owner's and
/// the operator's signature on one transaction, so nothing is signed until the operator confirms.
final class MeterRequests: Sendable {
    /// It holds the user's session and not the key, so that logging out withdraws it.
    struct Request: Sendable {
        /// The secret in the link for the operator.
        var code: String
        let owner: AccountID
        let serial: String
        let action: ProtoReplaceMeter
        let cookie: String
        let language: Language
        let made: Timestamp
    }

    static let hours: UInt64 = 12
    /// For all devices together. The oldest requests make room.
    private static let limit: Int = 10_000

    private let requests: Mutex<[DeviceID: Request]> = .init([:])

    /// Replaces the device's earlier request. The same details again keep their link.
    func keep(_ request: Request, for device: DeviceID) {
        var new: Request = request
        if let old = self.request(for: device, at: request.made), old.action == request.action {
            new.code = old.code
        }
        requests.withLock { requests in
            requests[device] = new
            guard requests.count > Self.limit,
                let oldest = requests.min(by: { $0.value.made < $1.value.made })
            else { return }
            requests[oldest.key] = nil
        }
    }

    func request(for device: DeviceID, at now: Timestamp) -> Request? {
        requests.withLock { requests in
            guard let request = requests[device] else { return nil }
            if now.rawValue < request.made.rawValue + Self.hours * 3_600 { return request }
            requests[device] = nil
            return nil
        }
    }

    func remove(for device: DeviceID) {
        requests.withLock { $0[device] = nil }
    }
}
