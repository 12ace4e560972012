package import Foundation
package import Primitives
import Wire

/// Finds a device's months and baseline by their own keys, whether they are stored in a
/// ``DeviceGroup`` or as leaves of their own. The rules therefore need not know about groups.
///
/// A range of keys includes grouped values only if it lies within one device.
package final class GroupedState: StateReader {
    /// The results of earlier look-ups for the devices of one group.
    private final class Cache {
        /// The group is nil if the state has no such leaf.
        var groups: [(key: StateKey, group: DeviceGroup?)] = []
        /// The latest group at or before a month.
        var latest: [(before: UInt64, key: StateKey?)] = []
        var hasOwnLeaves: Bool?
    }

    /// Bounds the memory: a full group has 16 kB, and a usual one a quarter of that.
    private static let cachedGroups: Int = 2_048

    private let stored: any StateReader
    private var caches: [StateKey: Cache] = [:]
    private var loaded: Int = 0
    private var recent: (name: StateKey, cache: Cache)?

    package init(over stored: any StateReader) { self.stored = stored }

    /// Must follow every change of the stored leaves.
    package func invalidate() {
        caches.removeAll()
        recent = nil
        loaded = 0
    }

    package func value(for key: StateKey) throws -> Data? {
        guard let groupKey = key.group else { return try stored.value(for: key) }
        let cache: Cache = cache(for: groupKey)
        if let value = try group(groupKey, cache)?[key.slot] { return value }
        return try hasOwnLeaves(near: key, cache) ? stored.value(for: key) : nil
    }

    package func last(atOrBefore key: StateKey, downTo lowest: StateKey) throws -> StateLeaf? {
        guard var probe = key.group, key.word0 == lowest.word0 else {
            return try stored.last(atOrBefore: key, downTo: lowest)
        }
        let cache: Cache = cache(for: probe)
        let own: StateLeaf? =
            try hasOwnLeaves(near: key, cache) ? stored.last(atOrBefore: key, downTo: lowest) : nil
        let earliest: UInt64 = (own?.key ?? lowest).word1
        while let found = try latestGroup(atOrBefore: probe, cache), found.word1 >= earliest {
            if let value = try group(found, cache)?[key.slot] {
                return StateLeaf(key: StateKey(key.kind, key.word0, found.word1), value: value)
            }
            guard found.word1 > earliest else { break }
            probe = StateKey(found.kind, found.word0, found.word1 - 1)
        }
        return own
    }

    package func first(atOrAfter key: StateKey, upTo highest: StateKey) throws -> StateLeaf? {
        guard key.group != nil, key.word0 == highest.word0 else {
            return try stored.first(atOrAfter: key, upTo: highest)
        }
        return try values(from: highest, downTo: key, limit: .max).last
    }

    /// Returns the values of one device, latest first.
    package func values(from highest: StateKey, downTo lowest: StateKey, limit: Int) throws
        -> [StateLeaf]
    {
        var found: [StateLeaf] = []
        var probe: StateKey = highest
        while found.count < limit, let leaf = try last(atOrBefore: probe, downTo: lowest) {
            found.append(leaf)
            guard let before = leaf.key.predecessor, before >= lowest else { break }
            probe = before
        }
        return found
    }

    package func monthTotals(of device: DeviceID, in year: Int) throws -> MonthTotals {
        let january: StateKey = StateKey.months(of: device, in: year).lowerBound
        let first: StateKey = StateKey(.monthGroup, january.word0 / DeviceGroup.size, january.word1)
        let cache: Cache = cache(for: first)
        var totals: MonthTotals = MonthTotals(repeating: 0)
        if try hasOwnLeaves(near: january, cache) {
            totals = try stored.monthTotals(of: device, in: year)
        }
        var probe: StateKey? = StateKey(first.kind, first.word0, first.word1 + 11)
        while let key = probe, key >= first, let found = try latestGroup(atOrBefore: key, cache),
            found >= first
        {
            let group: DeviceGroup? = try group(found, cache)
            if let total = group?.withValue(at: january.slot, ProtoDeviceMonthValue.wattHours) {
                totals[found.monthIndex] = total
            }
            probe = found.predecessor
        }
        return totals
    }

    package func recordedWindow(of device: DeviceID, from start: Timestamp) throws
        -> RecordedWindow?
    {
        try stored.recordedWindow(of: device, from: start)
    }

    private func cache(for group: StateKey) -> Cache {
        if loaded > Self.cachedGroups { invalidate() }
        let name: StateKey = StateKey(group.kind, group.word0)
        if let recent, recent.name == name { return recent.cache }
        let cache: Cache = caches[name] ?? Cache()
        caches[name] = cache
        recent = (name, cache)
        return cache
    }

    private func group(_ key: StateKey, _ cache: Cache) throws -> DeviceGroup? {
        if let known = cache.groups.firstIndex(where: { $0.key.word1 == key.word1 }) {
            return cache.groups[known].group
        }
        return try remember(stored.value(for: key), as: key, cache)
    }

    @discardableResult
    private func remember(_ leaf: Data?, as key: StateKey, _ cache: Cache) throws -> DeviceGroup? {
        let group: DeviceGroup? = try leaf.map { try DeviceGroup($0, key: key) }
        cache.groups.append((key, group))
        loaded += 1
        return group
    }

    private func latestGroup(atOrBefore key: StateKey, _ cache: Cache) throws -> StateKey? {
        if let known = cache.latest.first(where: { $0.before == key.word1 }) { return known.key }
        let lowest: StateKey = StateKey(key.kind, key.word0)
        let found: StateLeaf? = try stored.last(atOrBefore: key, downTo: lowest)
        if let found, !cache.groups.contains(where: { $0.key == found.key }) {
            try remember(found.value, as: found.key, cache)
        }
        cache.latest.append((key.word1, found?.key))
        return found?.key
    }

    /// Whether any device of the key's group has a leaf of its own of that kind.
    private func hasOwnLeaves(near key: StateKey, _ cache: Cache) throws -> Bool {
        if let known = cache.hasOwnLeaves { return known }
        let first: UInt64 = key.word0 - UInt64(key.slot)
        let highest: StateKey = StateKey(key.kind, first + (DeviceGroup.size - 1), .max)
        let found: Bool =
            try stored.first(atOrAfter: StateKey(key.kind, first), upTo: highest) != nil
        cache.hasOwnLeaves = found
        return found
    }
}
