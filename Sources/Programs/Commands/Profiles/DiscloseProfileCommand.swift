import ArgumentParser
import Client
import Ledger
import Merkle
import Primitives
import Verifier

struct DiscloseProfileCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "disclose",
        abstract: "Write selected fields of the profile to a file, with their proof.",
        discussion: """
            Anyone who receives the file sees these fields and how many others there are, and \
            drec verify FILE --genesis genesis.json says whether they are the registered ones.

            Example: drec device profile disclose D5 address --out address.json \
            --key developer.key
            """)
    @OptionGroup var signing: SigningOptions
    @Argument(help: "The device.") var id: DeviceID
    @Argument(help: "Names of fields.") var fields: [String]
    @Option(help: "The new file.") var out: String

    func run() async throws {
        // Proofs are about the revision in force, which need not be the latest one.
        let (bytes, root) = try await ProfileCommands<DeviceSubject>
            .fetch(id, signing) { try await $1.get(.device($0)).profileRoot }
        guard let profile = Profile(parsing: bytes), profile.root == root else {
            throw ClientFailure.failed("the node's profile \(root) is damaged")
        }
        let tree = LogTree(leafHashes: profile.leafHashes)
        var disclosed: [ProfileDisclosure.Field] = []
        // A name that is typed twice is shown once.
        var shown: Set<Int> = []
        for name in fields {
            guard let place = profile.fields.firstIndex(where: { $0.name == name }),
                let inclusion = tree.inclusionProof(of: place)
            else {
                let known = profile.fields.map(\.name).joined(separator: ", ")
                throw ClientFailure.refused("the profile has no field \(name), but \(known)")
            }
            guard shown.insert(place).inserted else { continue }
            let field = profile.fields[place]
            disclosed.append(
                ProfileDisclosure.Field(
                    name: field.name, value: field.value, salt: field.salt, position: place,
                    inclusion: inclusion))
        }
        guard let download = ProofDownload(of: "\(id)", from: signing.client) else { return }
        let disclosure = ProfileDisclosure(
            disclosed, of: profile.fields.count, proof: try await download.bytes())
        try ProofDownload.write(disclosure.bytes, to: out)
    }
}
