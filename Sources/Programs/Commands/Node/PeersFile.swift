import Client
import Ledger
package import Peering
package import Primitives

/// Where the authorities are reached: a JSON object of `host:port` by the authorities' names.
///
/// An address proves nothing and may change at any time; who is there shows its key.
package struct PeersFile: Equatable, Sendable {
    package var addresses: [String: PeerAddress]

    package init(_ addresses: [String: PeerAddress]) { self.addresses = addresses }

    /// Reads a file.
    ///
    /// - Throws: ``ClientFailure/failed(_:)`` with the file and all that is wrong with it.
    package static func load(_ path: String) throws -> PeersFile {
        let expected = "host:port is expected, or [IPv6]:port"
        return PeersFile(try AddressFile.load(path, expected: expected) { PeerAddress(text: $1) })
    }

    /// Names that are no authority's. The network may know them later, so they are no error; a
    /// misspelt one leaves an authority without an address, and either is told.
    package func unknown(among names: some Sequence<String>) -> [String] {
        let known = Set(names)
        return addresses.keys.filter { !known.contains($0) }.sorted()
    }

    package var json: CanonicalJSON {
        .object(addresses.mapValues { .string($0.description) })
    }

    /// Writes a new file.
    package func write(to path: String) throws {
        try NewFile.write(json.canonicalBytes + [UInt8(ascii: "\n")], to: path)
    }
}

extension PeerAddress {
    /// Reads `host:port`, the host being a name, an IPv4 address or an IPv6 address in brackets.
    package init?(text: String) {
        guard JoinRequest.isAddress(text), let colon = text.lastIndex(of: ":"),
            let port = Int(text[text.index(after: colon)...])
        else { return nil }
        let host = text[..<colon]
        self.init(
            host: String(host.hasPrefix("[") ? host.dropFirst().dropLast() : host), port: port)
    }
}
