import Client
package import Explorer
import Primitives

/// Where other members' pages are: a JSON object of addresses by the members' names.
package enum MembersFile {
    /// Members that are told on a page.
    package static let maximumMembers = 50

    /// Reads a file.
    ///
    /// - Throws: ``ClientFailure/failed(_:)`` with the file and all that is wrong with it.
    package static func load(_ path: String) throws -> [String: WebAddress] {
        try AddressFile.load(
            path, atMost: maximumMembers,
            expected: "an address such as https://north.example is expected"
        ) { name, text in name.isEmpty ? nil : WebAddress(text) }
    }

    static func json(_ members: [String: WebAddress]) -> CanonicalJSON {
        .object(members.mapValues { .string($0.text) })
    }
}
