import ArgumentParser
import Client
import Primitives

struct KeyCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "key", abstract: "Generate and show Ed25519 keys.",
        subcommands: [New.self, Show.self])

    struct New: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "new",
            abstract: "Generate a key in a new private file, or on a hardware token.",
            discussion: "Example: drec key new developer.key")
        @Argument(help: "The file or a PKCS#11 URI; it must not exist.") var file: String
        @Flag(help: "Print JSON.") var json = false

        func run() async throws {
            let key: any AccountKey =
                try TokenAddress.isOne(file)
                ? TokenKey.open(file, creating: .always) : KeyFile.create(at: file)
            KeyCommand.show(key, json: json)
        }
    }

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "show",
            abstract: "Show the public key of a file.",
            discussion: "Example: drec key show developer.key")
        @Argument(help: "The file, or a PKCS#11 URI.") var file: String
        @Flag(help: "Print JSON.") var json = false

        func run() async throws {
            let key: any AccountKey =
                try TokenAddress.isOne(file)
                ? TokenKey.open(file, creating: .never) : KeyFile.load(file)
            KeyCommand.show(key, json: json)
        }
    }

    private static func show(_ key: any AccountKey, json: Bool) {
        if json {
            Output.json(["publicKey": .string(key.publicKey.hex)])
        } else {
            Output.line(key.publicKey.hex)
        }
    }
}
