import Foundation
import Intake
import Ledger
import LedgerSchema
import Localization
import Primitives
import Wire

/// Tells a repeated plant below 10 kW from the next one of its owner's series.
///
/// The ledger shows both alike, so the private names and exact positions decide.
struct DeviceSeries {
    /// Each profile takes a request, so only the latest of a very long series are compared.
    private static let leastProfiles: Int = 100
    private static let profilesPerRow: Int = 20
    /// A position that so many devices have is that of a village or a shop.
    private static let crowd: Int = 3

    private enum Trait: Hashable {
        /// The words and numbers of a name, so that `Roof-01` is `roof 1`.
        case name([String])
        /// In ten thousandths of a degree, about ten metres.
        case position([Int])
    }

    private struct Key: Hashable {
        let likeness: PlantLikeness
        let trait: Trait
    }

    private struct Member {
        let name: ExternalID?
        let meter: Digest?
        let doubt: Phrase
    }

    private var members: [Key: [Member]] = [:]
    private var loaded: Set<PlantLikeness> = []
    /// The positions that many rows of the current batch have.
    private var crowded: Set<Trait> = []

    /// Loads the registered devices that the new rows of a batch may repeat.
    mutating func prepare(
        _ rows: [DeviceRow], isNew: (DeviceRow) -> Bool, _ twins: DeviceTwins, _ client: NodeClient
    ) async throws {
        let positions: [Trait: Int] = rows.compactMap { Self.position(in: $0.profileValues) }
            .reduce(into: [:]) { $0[$1, default: 0] += 1 }
        crowded = Set(positions.filter { $0.value >= Self.crowd }.keys)
        let counts: [PlantLikeness: Int] = rows.filter(isNew).compactMap(Self.likeness)
            .reduce(into: [:]) { $0[$1, default: 0] += 1 }
        var wanted: [DeviceTwins.Twin] = []
        for (likeness, count) in counts where loaded.insert(likeness).inserted {
            wanted += try await twins.series(of: likeness).sorted { $0.id > $1.id }
                .prefix(max(Self.leastProfiles, count * Self.profilesPerRow))
        }
        guard !wanted.isEmpty else { return }
        let devices: [DeviceID: V1.Device] = try await client.devices(wanted.map(\.id))
        try await forEachAhead(wanted) { twin in
            try await Self.values(of: devices[twin.id]?.profileRoot, client)
        } take: { twin, values in
            guard let device = devices[twin.id],
                let likeness = device.details.flatMap(PlantLikeness.init)
            else { return }
            add(
                Member(name: nil, meter: device.meterHash, doubt: twin.doubt),
                at: Self.keys(likeness, values))
        }
    }

    /// Remembers a row that will be recorded, unless it repeats a device or an earlier row.
    ///
    /// - Returns: the doubt about such a repetition.
    mutating func claim(_ row: DeviceRow) -> Phrase? {
        guard let likeness = Self.likeness(of: row) else { return nil }
        let meter: Digest? = row.meterSerial.flatMap(DeviceNaming.hash(ofMeter:))
        let keys: [Key] = Self.keys(likeness, row.profileValues)
        for key in keys where !crowded.contains(key.trait) {
            guard let others = members[key], others.count + 1 < Self.crowd else { continue }
            let repeated: Member? = others.first {
                $0.name != row.externalID && ($0.meter == nil || meter == nil)
            }
            if let repeated { return repeated.doubt }
        }
        add(
            Member(name: row.externalID, meter: meter, doubt: DeviceTwins.doubt(line: row.line)),
            at: keys)
        return nil
    }

    private mutating func add(_ member: Member, at keys: [Key]) {
        for key in keys where members[key, default: []].count < Self.crowd {
            members[key, default: []].append(member)
        }
    }

    private static func likeness(of row: DeviceRow) -> PlantLikeness? {
        row.details.capacityWatts < PlantLikeness.distinctWatts ? PlantLikeness(row.details) : nil
    }

    private static func keys(_ likeness: PlantLikeness, _ values: [String: String]) -> [Key] {
        [values["externalId"].map(name), position(in: values)].compactMap(\.self).map {
            Key(likeness: likeness, trait: $0)
        }
    }

    private static func name(_ text: String) -> Trait {
        let words: [Substring] = text.lowercased().split { !$0.isLetter && !$0.isNumber }
        return .name(words.map { UInt64($0).map(String.init) ?? String($0) })
    }

    /// Nil if it has at most two decimals, which fit a whole village.
    private static func position(in values: [String: String]) -> Trait? {
        let degrees: [Int] = ["latitude", "longitude"].compactMap { name in
            Double(values[name, default: ""].replacing(",", with: "."))
                .flatMap { Int(exactly: ($0 * 10_000).rounded()) }
        }
        guard degrees.count == 2, !degrees.allSatisfy({ $0.isMultiple(of: 100) }) else {
            return nil
        }
        return .position(degrees)
    }

    /// Empty if the profile is erased, or if the client may not read it.
    private static func values(of root: Digest?, _ client: NodeClient) async throws -> [String:
        String]
    {
        guard let root, let access = client.nameAccess else { return [:] }
        do {
            let profile: Profile? = try await client.profile(root: root, with: access).flatMap {
                Profile(parsing: $0)
            }
            return (profile?.fields ?? []).reduce(into: [:]) { $0[$1.name] = $1.value }
        } catch let failure as ClientFailure where failure.reason.status == 403 {
            return [:]
        }
    }
}

extension DeviceRow {
    fileprivate var profileValues: [String: String] {
        profile.reduce(into: [:]) { $0[$1.name] = $1.value }
    }
}
