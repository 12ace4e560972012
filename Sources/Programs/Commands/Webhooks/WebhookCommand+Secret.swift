import ArgumentParser
import Client
import NodeAPI
import Primitives

extension NodeCommand.Webhook {
    struct Secret: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "secret",
            abstract: "Show the secret with which a receiver checks messages.",
            discussion: """
                Libraries of Standard Webhooks accept it as it is. A webhook without one, which an \
                earlier version added, is given one. After --new, messages are signed with the \
                new secret and the previous one, so that the receiver can switch at any time.

                Example: drec node webhook secret 0011223344556677 --config node-0/node.json
                """)
        @Argument(help: "The webhook's id.") var id: String
        @Flag(help: "Make another secret.") var new = false
        @OptionGroup var files: Files

        func run() async throws {
            let isJSON = files.json
            try await files.change(id) { files, _, _ in
                let known = new ? nil : try files.loadSecrets(id).first
                let secret = try known ?? WebhookSecret.random()
                if known == nil { try files.add(secret, to: id) }
                let answer: CanonicalJSON = ["id": .string(id), "secret": .string(secret.text)]
                return isJSON ? Output.escaped(answer) : secret.text
            }
        }
    }
}

extension WebhookSecret {
    /// A new one, which nobody knows yet.
    static func random() throws -> WebhookSecret {
        guard let secret = WebhookSecret(bytes: try KeyFile.random().seed) else {
            throw ClientFailure.failed("no secret could be made")
        }
        return secret
    }
}
