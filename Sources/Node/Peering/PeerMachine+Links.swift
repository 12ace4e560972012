package import Primitives

/// A connection's way from the socket to its end.
extension PeerMachine {
    /// A socket was accepted. Who it is will be known after its handshake only, so it is always let
    /// begin: where there are too many that only begin, an older one gives way.
    ///
    /// - Returns: the connection, and the one that was marked as ending and is to be closed.
    /// - Throws: ``LinkEnd/full`` where many are still being closed; it costs nothing more than
    ///   closing it.
    package mutating func accept(
        from place: String, now: UInt64
    ) throws(LinkEnd) -> (id: LinkID, leaving: LinkID?) {
        let greeting = links.values.count { $0.direction == .accepted && $0.stage == .greeting }
        guard greeting < 2 * limits.halfOpen else { throw .full }
        let leaving = giveWay(to: place)
        if let leaving { links[leaving]?.isEnding = true }
        let id = makeLink()
        links[id] = LinkRecord(
            direction: .accepted, place: place, deadline: now + limits.handshakeMilliseconds,
            heardAt: now, spokeAt: now)
        return (id, leaving)
    }

    /// The oldest connection that is not through with its greeting, of the host that has too many
    /// of them, or else the most; nil while there is room. One that shows a member's key stays.
    private func giveWay(to place: String) -> LinkID? {
        let open = links.filter { _, link in
            link.direction == .accepted && link.stage == .greeting && !link.isEnding
                && link.key.map { members[$0] == nil } ?? true
        }
        let hosts = Dictionary(grouping: open.keys) { open[$0]?.place ?? "" }
        if let own = hosts[place], own.count >= limits.perHost { return own.min() }
        guard open.count >= limits.halfOpen else { return nil }
        let most = hosts.values.map(\.count).max()
        return hosts.values.filter { $0.count == most }.compactMap { $0.min() }.min()
    }

    /// TLS is done and shows a key.
    ///
    /// - Throws: why the connection is not wanted.
    package mutating func secured(_ id: LinkID, _ key: PublicKey, now: UInt64) throws(LinkEnd) {
        guard var link = links[id], !link.isEnding else { throw .removed }
        if case .dialed(let expected) = link.direction, key != expected {
            throw .handshake("not the dialled key")
        }
        // Lists may have changed during the handshake.
        guard listens(to: key) else { throw .removed }
        link.key = key
        links[id] = link
        guard key != own else { throw .ownKey }
        guard !isBanned(key, now: now) else { throw .banned }
    }

    /// The other side said hello. The connection is admitted, closed, or waits.
    package mutating func greeted(
        _ id: LinkID, _ hello: Hello, now: UInt64, reading: (LinkID) -> LinkReading
    ) -> [Instruction] {
        guard let link = links[id], let key = link.key, !link.isEnding else { return [] }
        links[id]?.instance = hello.instance
        guard hello.network == network else { return close(id, .otherNetwork) }
        guard let currentID = peers[key]?.joined, let current = links[currentID] else {
            guard role(of: key) == .authority || hasRoomForObserver(from: link.place) else {
                return close(id, .full)
            }
            return join(id, key, now: now)
        }
        guard peers[key]?.next == nil else { return close(id, .duplicate) }
        if current.isEnding { return wait(id, key, .waiting) }
        guard current.instance == hello.instance else {
            links[currentID]?.reading = reading(currentID)
            return wait(id, key, .contending(since: now))
        }
        guard current.direction == link.direction || isDialledBySmaller(link, key) else {
            return close(id, .duplicate)
        }
        return wait(id, key, .waiting) + close(currentID, .replaced)
    }

    private func hasRoomForObserver(from place: String) -> Bool {
        let observers = links.values.filter { link in
            link.isJoined && link.key.map { role(of: $0) } == .observer
        }
        return observers.count < limits.observers
            && observers.count { $0.place == place } < limits.perHost
    }

    /// Of two connections of a pair the one survives that the smaller key dialled.
    private func isDialledBySmaller(_ link: LinkRecord, _ key: PublicKey) -> Bool {
        link.direction == .accepted ? key < own : own < key
    }

    private mutating func wait(
        _ id: LinkID, _ key: PublicKey, _ stage: LinkRecord.Stage
    ) -> [Instruction] {
        links[id]?.stage = stage
        change(key) { $0.next = id }
        return []
    }

    mutating func join(_ id: LinkID, _ key: PublicKey, now: UInt64) -> [Instruction] {
        links[id]?.stage = .joined(since: now)
        links[id]?.heardAt = now
        links[id]?.spokeAt = now
        change(key) {
            $0.joined = id
            $0.connections += 1
        }
        return [.admit(id, role(of: key))]
    }

    /// A connection is no more, or could not be made, and whoever uses it was told.
    package mutating func ended(
        _ id: LinkID, _ end: LinkEnd, last: LinkReading, now: UInt64
    ) -> [Instruction] {
        guard let link = links.removeValue(forKey: id) else { return [] }
        let dialed: PublicKey? =
            if case .dialed(let key) = link.direction { key } else { nil }
        guard let key = link.key ?? dialed else { return [] }
        if link.key != nil, end.isOffence, end.isOwnFinding { punish(key, now: now) }
        let lot = draw()
        let polite = politeness(to: key)
        let limits = limits
        change(key) { peer in
            peer.past = peer.past + last.traffic
            if end != .duplicate { peer.lastEnd = end }
            if peer.next == id { peer.next = nil }
            if dialed != nil, peer.dialing == id { peer.dialing = nil }
            let wasJoined = peer.joined == id
            if wasJoined {
                peer.joined = nil
                if case .joined(let since) = link.stage, now - since >= limits.stableMilliseconds {
                    peer.backOff.reset()
                }
            }
            if wasJoined || dialed != nil {
                let wait = peer.backOff.next(random: lot) + (wasJoined ? polite : 0)
                // Who is there and has no room may have some at any moment.
                let longest =
                    end == .farewell(.full) ? limits.fullMilliseconds : limits.reconnect.maximum
                peer.dialAt = now + min(longest, wait)
            }
        }
        if peers[key]?.joined == nil, let next = peers[key]?.next, links[next]?.isEnding == false {
            change(key) { $0.next = nil }
            return join(next, key, now: now)
        }
        forgetStrangers(now: now)
        return []
    }

    /// Where the peer's present connection leads, for a report of a copied key.
    package func place(of key: PublicKey) -> String? {
        peers[key]?.joined.flatMap { links[$0]?.place }
    }
}

extension LinkEnd {
    /// Misbehaviour seen on the connection itself; a complaint has been punished already.
    fileprivate var isOwnFinding: Bool {
        if case .misbehaved = self { false } else { true }
    }
}
