package import Client
import Foundation
import GRDB
import Intake
package import Localization
import Primitives
import Synchronization

/// A plant as its source lists it, with its link to a device. Days are ``Intake/LocalDay`` numbers.
package struct Site: Codable, Equatable, Sendable, FetchableRecord, PersistableRecord {
    /// The names are stored.
    package enum Stage: String, Codable, Sendable, DatabaseValueConvertible {
        case unlinked
        /// It has a device, but nothing is recorded before the owner confirms.
        case proposed
        case linked
    }

    static let databaseTableName: String = "site"
    /// For each connection.
    package static let limit: Int = 100_000

    package let id: Int64
    let connection: Int64
    /// The source's own id.
    package let code: String
    package var title: String = ""
    package var capacityWatts: UInt64?
    package var zoneName: String = ""
    var stage: Stage = .unlinked
    package var device: DeviceWindow.Device?
    /// Earlier days are never recorded or corrected.
    package var firstDay: Int = 0
    /// The first day that has not settled.
    package var cursor: Int = 0
    /// The latest day on which it reported energy.
    var reportedDay: Int = 0
    /// Whether the next request looks for recent energy, which lets earlier days settle.
    var isProbing: Bool = false
    /// The time of the next request; nil if none is needed.
    package var due: UInt64?
    /// The next day of a running recheck.
    var recheckDay: Int?
    /// The first day that an empty response has passed over. The next recheck starts there.
    var gapDay: Int?
    var hasNewDays: Bool = false
    var isRechecked: Bool = false
    package var isSilent: Bool = false
    var failures: Int = 0
    package var problem: Phrase?
    /// These are only for an inbox's series.
    package var counter: CounterLink?
    var latestValue: String?
    var latestTime: UInt64?

    var zone: Zone { Zone.cached(zoneName) ?? .utc }
    package var name: String { title.isEmpty ? code : title }

    /// The same site without its link and progress.
    var unlinked: Site {
        Site(
            id: id, connection: connection, code: code, title: title, capacityWatts: capacityWatts,
            zoneName: zoneName)
    }
}

extension Zone {
    private static let cache: Mutex<[String: Zone]> = Mutex([:])
    private static let cacheLimit: Int = 1_000

    /// A zone is read from a file, and a fleet has few.
    static func cached(_ name: String) -> Zone? {
        cache.withLock { zones in
            if let zone = zones[name] { return zone }
            if zones.count >= cacheLimit { zones = [:] }
            zones[name] = Zone(name)
            return zones[name]
        }
    }
}
