import Client
import Intake
import PortalImports
import Primitives
import Wire

/// A reading of one of the platform's three types.
struct PlatformReading: Sendable {
    /// The effect of a reading on the ledger.
    enum Outcome: Sendable {
        /// The entry is set while it awaits a reviewer or attestors.
        case recorded(heldIn: LogIndex?, ReadEvent.Status)
        case known(heldIn: LogIndex?)
        case refused(ImportProblem)

        var isRefused: Bool { if case .refused = self { true } else { false } }
    }

    let device: NamedDevice
    let kind: ProtoReadKind
    /// Only history states its start.
    let start: Timestamp?
    let end: Timestamp
    let energy: NanoWattHours

    var delta: SentReadings.Delta { SentReadings.Delta(device: device.id, end: end) }
}

extension PlatformFields {
    /// The end of a delta, even if its value cannot be read.
    func delta(of device: NamedDevice, endingAt name: String) -> SentReadings.Delta? {
        guard (try? kind()) == .delta, let end = try? time(name) else { return nil }
        return SentReadings.Delta(device: device.id, end: end)
    }
}

extension PlatformReading {
    /// - Parameters:
    ///   - names: the fields of the times, which differ between requests and tables.
    ///   - boundary: the device's. It was rounded up, so a time that touches it is too.
    init(
        _ fields: PlatformFields, times names: (start: String, end: String), of device: NamedDevice,
        boundary: Timestamp? = nil
    )
        throws(RowProblem)
    {
        func time(_ name: String) throws(RowProblem) -> Timestamp {
            let time: Timestamp = try fields.time(name)
            return time.rawValue + 1 == boundary?.rawValue
                ? try fields.time(name, roundingUp: true) : time
        }
        self.device = device
        kind = try fields.kind()
        start = kind == .history ? try time(names.start) : nil
        end = try time(names.end)
        energy = try fields.energy("value")
        guard start ?? Timestamp(0) < end else {
            throw fields.problem(names.end, "must be after the start")
        }
    }
}
