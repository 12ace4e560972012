import Ledger
import Primitives
import SwiftProtobuf
import Wire

extension ProtoInspectionPlan {
    private static let memberNames: Set<String> = ["start", "end", "producer", "ranges", "draws"]

    /// Reads a plan in Protobuf's JSON, or as `GET /v1/inspections/{id}` gives it.
    init?(requested json: CanonicalJSON) {
        if let plan = try? Self(jsonUTF8Bytes: json.canonicalBytes) {
            self = plan
            return
        }
        guard let members = json.object, Set(members.keys) == Self.memberNames,
            let start = members["start"]?.string.flatMap(Self.time),
            let end = members["end"]?.string.flatMap(Self.time),
            let draws = members["draws"]?.unsigned, let ranges = members["ranges"]?.array
        else { return nil }
        self.init()
        self.start = start.rawValue
        self.end = end.rawValue
        self.draws = UInt32(clamping: draws)
        for item in ranges {
            guard let text = item.string, let range = DRECRange(text) else { return nil }
            self.ranges.append(ProtoRange(range))
        }
        if case .null? = members["producer"] { return }
        guard let account = members["producer"]?.string.flatMap(TextForm<AccountID>.account.read)
        else { return nil }
        producer = account.rawValue
    }

    /// Accepts exactly the form that responses have.
    private static func time(_ text: String) -> Timestamp? {
        let parts: [Int] = text.split { !$0.isNumber }.compactMap { Int($0.prefix(4)) }
        guard parts.count == 6, let day = CivilDay(year: parts[0], month: parts[1], day: parts[2])
        else { return nil }
        let minutes: Int = parts[3] * 60 + parts[4]
        let time: Timestamp = .init(day.start.rawValue + UInt64(minutes * 60 + parts[5]))
        return time.description == text ? time : nil
    }
}
