package import Primitives

/// The ids of records that were not imported from the platform.
package enum PlatformID {
    /// The platform's own ids are smaller.
    package static let offset: UInt64 = 1_000_000_000

    package static func number(in id: UInt64) -> UInt64? { id >= offset ? id - offset : nil }

    package static func uuid(_ number: UInt64, network: Digest) -> String {
        var bytes: [UInt8] = Array(network.bytes.prefix(8))
        bytes.append(bigEndian: number)
        return [0..<4, 4..<6, 6..<8, 8..<10, 10..<16].map { Array(bytes[$0]).hex }
            .joined(separator: "-")
    }

    package static func number(inUUID text: String, network: Digest) -> UInt64? {
        guard let number = UInt64(text.suffix(17).filter { $0 != "-" }, radix: 16),
            number <= CanonicalJSON.largestInteger,
            uuid(number, network: network) == text.lowercased()
        else { return nil }
        return number
    }
}
