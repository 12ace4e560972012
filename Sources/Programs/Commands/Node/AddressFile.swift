import Client
import Primitives

/// A file with a JSON object of addresses by members' names.
enum AddressFile {
    /// - Parameters:
    ///   - expected: said of each member that is no address.
    ///   - address: nil if a name and its text are none.
    /// - Throws: ``ClientFailure/failed(_:)`` with the file and all that is wrong with it.
    static func load<Address>(
        _ path: String, atMost count: Int = .max, expected: String,
        _ address: (_ name: String, _ text: String) -> Address?
    ) throws -> [String: Address] {
        let limit = NodeConfiguration.byteLimit
        let bytes = try KeyFile.readFile(path, limit: limit)
        let value: CanonicalJSON
        do {
            value = try CanonicalJSON(parsing: bytes, limit: limit)
        } catch {
            throw ClientFailure.failed("\(path): \(error)")
        }
        guard let members = value.object else {
            throw ClientFailure.failed("\(path): an object of addresses is expected")
        }
        guard members.count <= count else {
            throw ClientFailure.failed("\(path): more than \(count) members")
        }
        var addresses: [String: Address] = [:]
        for (name, value) in members {
            addresses[name] = value.string.flatMap { address(name, $0) }
        }
        let problems = members.keys.sorted().filter { addresses[$0] == nil }
            .map { "\(SettingReader.shown($0)): \(expected)" }
        guard problems.isEmpty else {
            throw ClientFailure.failed("\(path): \(problems.joined(separator: "; "))")
        }
        return addresses
    }
}
