import ArgumentParser
import Client
import LedgerSchema
import NodeAPI
import Outbound
import Primitives

extension NodeCommand {
    struct Webhook: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "webhook",
            abstract: "Manage the URLs that receive a node's events.",
            discussion: """
                Messages follow Standard Webhooks and are signed with the webhook's own secret \
                (v1) and the node's Ed25519 key (v1a). A running node sees changes within seconds.

                Example: drec node webhook add https://example.org/drec --kind mint,redemption \
                --config node-0/node.json
                """,
            subcommands: [Add.self, List.self, Secret.self, Resume.self, Remove.self])
    }
}

extension NodeCommand.Webhook {
    struct Files: ParsableArguments {
        @Option(help: "The node's configuration file, JSON.") var config: String
        @Flag(help: "Print JSON.") var json = false

        /// - Throws: ``ClientFailure``.
        func open() throws -> WebhookFiles {
            WebhookFiles(data: try NodeConfiguration.asStarted(config).data)
        }

        /// Changes the list of targets, which one process at a time does; then tells what came of
        /// it, if anything is to be told.
        func change(
            _ body: (WebhookFiles, inout [WebhookTarget]) throws -> String?
        ) async throws {
            let files = try open()
            let lock = try await FileLock(
                waitingFor: files.targets + ".lock", of: "change of webhooks", note: Output.note)
            let known = try files.loadTargets()
            var targets = known
            let text = try body(files, &targets)
            if targets != known { try files.write(targets) }
            withExtendedLifetime(lock) {}
            if let text { Output.line(text) }
        }

        /// Changes the list where it has a target, whose place in it the body is given.
        func change(
            _ id: String, _ body: (WebhookFiles, inout [WebhookTarget], Int) throws -> String?
        ) async throws {
            try await change { files, targets in
                guard let index = targets.firstIndex(where: { $0.id == id }) else {
                    throw ClientFailure.failed("there is no webhook \(SettingReader.shown(id))")
                }
                return try body(files, &targets, index)
            }
        }
    }

    struct Add: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "add",
            abstract: "Send events to a URL.",
            discussion: """
                The URL must be public: a host on the node's machine or in a private network \
                is refused, now and at each delivery, whatever its name resolves to then.

                Example: drec node webhook add https://example.org/drec --account A17 \
                --after B1000 --config node-0/node.json
                """)
        @Argument(help: "Where to send, http or https.") var url: String
        @Option(help: "Kinds of events separated by commas, such as mint,trade; all if not given.")
        var kind: String?
        @Option(help: "Only events of this account.") var account: String?
        @Option(help: "Only events of this device.") var device: String?
        @Option(
            help: "Begin after this position, such as B0 for all; by default with the next event.")
        var after: String?
        @Flag(help: "Allow an address on this machine or in a private network; for tests.")
        var allowPrivate = false
        @OptionGroup var files: Files

        func run() async throws {
            guard let url = WebhookURL(url) else {
                throw ValidationError(
                    "'\(SettingReader.shown(url))' is not an http or https address")
            }
            let filter = try filter()
            let place = try after.map { text in
                guard let place = EventPlace(text) else {
                    throw ValidationError("--after: must be a position such as B12 or E345.1")
                }
                return place
            }
            let isJSON = files.json
            let target = WebhookTarget(
                id: [UInt8](try KeyFile.random().seed.prefix(8)).hex, url: url, filter: filter,
                after: place, allowsPrivate: allowPrivate)
            // An invalid configuration is reported before the address is looked up.
            _ = try files.open()
            if !allowPrivate { try await Add.requireReach(of: target) }
            try await files.change { files, targets in
                guard targets.count < WebhookFiles.targetLimit else {
                    throw ClientFailure.failed("there are \(targets.count) webhooks already")
                }
                let key = try KeyFile.loadOrCreate(files.key, option: "webhook.key")
                let secret = try WebhookSecret.random()
                try files.add(secret, to: target.id)
                targets.append(target)
                let publicKey = WebhookPost.text(key.publicKey)
                let answer: CanonicalJSON = [
                    "webhook": target.json, "publicKey": .string(publicKey),
                    "secret": .string(secret.text),
                ]
                return isJSON
                    ? Output.escaped(answer)
                    : """
                    \(target.id)
                    messages are signed by \(publicKey)
                    and with the secret \(secret.text)
                    """
            }
        }

        /// - Throws: ``ClientFailure`` where nothing would ever be sent. A name that stands for
        ///   nothing now may do so later.
        private static func requireReach(of target: WebhookTarget) async throws {
            do {
                _ = try await HTTPWebhookSender.addresses(of: target)
            } catch AddressError.privateAddress {
                throw ClientFailure.failed(
                    "nothing is ever sent to \(target.url.text): "
                        + "\(AddressError.privateAddress). "
                        + "--allow-private lifts this, for tests")
            } catch let error as AddressError {
                Output.note("drec: \(error); the node retries with each event")
            }
        }

        private func filter() throws -> EventFilter {
            var filter = EventFilter()
            if let kind {
                guard let kinds = EventFilter.kinds(kind) else {
                    let names = EventKind.allCases.map(\.rawValue).joined(separator: ", ")
                    throw ValidationError("--kind: must be some of \(names), separated by commas")
                }
                filter.kinds = kinds
            }
            if let account {
                guard case .account(let id)? = Identifier(account) else {
                    throw ValidationError("--account: must be an account's id, such as A17")
                }
                filter.account = id
            }
            if let device {
                guard case .device(let id)? = Identifier(device) else {
                    throw ValidationError("--device: must be a device's id, such as D5")
                }
                filter.device = id
            }
            return filter
        }
    }

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List webhooks with their progress and any failures.",
            discussion: "Example: drec node webhook list --config node-0/node.json")
        @OptionGroup var files: Files

        func run() async throws {
            let kept = try files.open()
            for target in try kept.loadTargets() {
                let state = try kept.loadState(target.id) ?? WebhookState()
                if files.json {
                    Output.json(["webhook": target.json, "state": state.json])
                    continue
                }
                let place = state.place?.text ?? "not begun"
                let fault = state.givenUpBecause.map { "  given up: \($0)" }
                let failing = state.lastFailure.map {
                    "  \(state.failures.counted("failure")): \($0)"
                }
                Output.line("\(target.id)  \(target.url.text)  \(place)\(fault ?? failing ?? "")")
            }
        }
    }

    struct Resume: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "resume",
            abstract: "Resume a failed webhook where it stopped.",
            discussion: """
                Example: drec node webhook resume 0011223344556677 --config node-0/node.json
                """)
        @Argument(help: "The webhook's id.") var id: String
        @OptionGroup var files: Files

        func run() async throws {
            try await files.change(id) { files, targets, index in
                let last = try files.loadState(id)?.resumed ?? 0
                targets[index].resumed = max(targets[index].resumed, last) + 1
                return nil
            }
        }
    }

    struct Remove: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "remove",
            abstract: "Remove a webhook.",
            discussion: """
                Example: drec node webhook remove 0011223344556677 --config node-0/node.json
                """)
        @Argument(help: "The webhook's id.") var id: String
        @OptionGroup var files: Files

        func run() async throws {
            try await files.change(id) { _, targets, index in
                targets.remove(at: index)
                return nil
            }
            try files.open().forget(id)
        }
    }
}
