import ArgumentParser
import Client
import Foundation
import Localization
import Primitives
import SwiftProtobuf
import Wire
import Workflows

/// Read once: the parser creates each option many times, and every access copies all variables.
private let environment = ProcessInfo.processInfo.environment

private let defaultPublicURL = environment["DREC_PUBLIC"] ?? "http://127.0.0.1:8080"
private let defaultMemberURL = environment["DREC_MEMBER"] ?? "http://127.0.0.1:8081"

extension ArgumentHelp {
    fileprivate static var publicPort: Self {
        "The node's public port, or environment DREC_PUBLIC."
    }
    fileprivate static var memberPort: Self {
        "The node's member port, or environment DREC_MEMBER."
    }
    fileprivate static var jsonOutput: Self { "Print JSON." }
}

/// The node to query, and the output format.
struct NodeOptions: ParsableArguments {
    @Option(name: .customLong("public"), help: .publicPort) var publicURL = defaultPublicURL
    @Flag(help: .jsonOutput) var json = false

    var client: NodeClient { Output.client(publicURL: publicURL, memberURL: "") }

    /// Prints the result as JSON or as text.
    func answer(_ value: CanonicalJSON, or text: @autoclosure () -> String) {
        if json { Output.json(value) } else { Output.line(text()) }
    }

    /// Prints JSON unchanged with `--json`, and otherwise as an outline.
    func display(_ value: CanonicalJSON) { answer(value, or: value.outline()) }

    /// Prints a resource with all its members, including any that this version does not know.
    func display(_ resource: Resource<some Any>) async throws {
        display(try await client.get(Resource<CanonicalJSON>(resource)))
    }
}

/// The node's member port.
struct MemberPortOption: ParsableArguments {
    @Option(name: .customLong("member"), help: .memberPort) var memberURL = defaultMemberURL
}

/// Both ports of a member's node.
struct MemberOptions: ParsableArguments {
    @OptionGroup var node: NodeOptions
    @OptionGroup var port: MemberPortOption

    var client: NodeClient { Output.client(publicURL: node.publicURL, memberURL: port.memberURL) }

    /// The options that lead a suggested command to the same node.
    var words: [String] { Self.words(publicURL: node.publicURL, memberURL: port.memberURL) }

    static func words(publicURL: String, memberURL: String) -> [String] {
        (publicURL == defaultPublicURL ? [] : ["--public", publicURL])
            + (memberURL == defaultMemberURL ? [] : ["--member", memberURL])
    }

    /// Whether both addresses are given, or neither: the usual member port belongs to the node on
    /// the usual public port, and not to another one.
    var isOfOneNode: Bool {
        (node.publicURL == "http://127.0.0.1:8080") == (port.memberURL == "http://127.0.0.1:8081")
    }
}

/// The node, the signing keys and the account to act for.
struct SigningOptions: ParsableArguments {
    // No option groups: in a debug build each level of nesting makes parsing five times slower.
    @Option(name: .customLong("public"), help: .publicPort) var publicURL = defaultPublicURL
    @Flag(help: .jsonOutput) var json = false
    @Option(name: .customLong("member"), help: .memberPort) var memberURL = defaultMemberURL
    @Option(help: "Key file or PKCS#11 URI that signs, or environment DREC_KEY.")
    var key: String = environment["DREC_KEY"] ?? ""
    @Option(name: .customLong("account"), help: "Account to act for, or environment DREC_ACCOUNT.")
    var accountText: String = environment["DREC_ACCOUNT"] ?? ""
    @Option(help: "Key file that signs too; may be repeated.") var cosign: [String] = []

    var node: NodeOptions {
        var node = NodeOptions()
        node.publicURL = publicURL
        node.json = json
        return node
    }

    var client: NodeClient { Output.client(publicURL: publicURL, memberURL: memberURL) }

    func account() throws -> AccountID {
        guard !accountText.isEmpty else {
            throw ValidationError("--account is missing: the account to act for, such as A2")
        }
        guard let id = AccountID(argument: accountText) else {
            throw ValidationError("--account: \(accountText) is not an account number. Example: A2")
        }
        return id
    }

    func trading() throws -> Trading { Trading(try account(), client) }

    func signingKey() throws -> any AccountKey {
        guard !key.isEmpty else { throw ValidationError("--key is missing: a key file") }
        return try AccountKeys.load(key, option: "--key")
    }

    /// The key, what signs with it, and the account.
    func signer(and others: [any AccountKey] = []) throws -> Signer {
        var keys: [any AccountKey] = [try signingKey()]
        for key in try others + cosign.map({ try AccountKeys.load($0, option: "--cosign") })
        where !keys.contains(where: { $0.publicKey == key.publicKey }) {
            keys.append(key)
        }
        return Signer(
            client: client, account: try account(), keys: keys,
            path: try AccountKeys.path(of: key, keys[0].publicKey))
    }

    /// Runs work on a device's details, and stops at a doubt that the user has not accepted.
    func withSigner<Value>(acceptsDoubts: Bool, _ work: (Signer) async throws -> Value)
        async throws -> Value
    {
        var signer: Signer = try signer()
        signer.isConfirmed = acceptsDoubts
        do {
            return try await work(signer)
        } catch let doubt as Unconfirmed {
            throw ClientFailure.refused(
                doubt.phrase, advice: "If it is right, give --accept-doubts.")
        }
    }

    /// Runs work on a whole set. It asks no question halfway, but stops at a doubt.
    func withSigner(confirmed: Bool, _ work: (Signer) async throws -> Void) async throws {
        var signer = try signer()
        signer.isConfirmed = confirmed
        do {
            try await work(signer)
        } catch let doubt as Unconfirmed {
            throw ValidationError("\(doubt) Give --yes to do it.")
        }
    }

    /// Prints the final transaction as JSON, or else the sentence.
    func report(_ receipt: FinalReceipt, _ sentence: String) {
        if json {
            Output.raw(receipt.bytes)
        } else {
            let place = "entry \(receipt.entry), transaction \(receipt.id.prefix(12))…"
            let proposal: String? = receipt.proposalState(at: WallClock.command.now)?.description
            Output.line("\(proposal ?? sentence)  (\(place))")
        }
    }
}

extension FinalReceipt {
    /// Describes an event. The transaction is final, so a missing event must not fail the command.
    func sentence<Event: V1.Event>(_ describe: (Event) -> String) -> String {
        events.first(Event.self).map(describe) ?? "recorded"
    }
}

extension Output {
    private static let versionCheck: VersionCheck = .init(version: ProgramVersion.number)

    /// A client that reports delays on standard error.
    static func client(publicURL: String, memberURL: String) -> NodeClient {
        var client: NodeClient = .init(
            publicURL: publicURL, memberURL: memberURL, clock: .command, note: { note($0) })
        client.versionCheck = versionCheck
        return client
    }
}

extension WallClock {
    /// The clock of the running command. Tests that run commands in their own process replace it.
    @TaskLocal static var command: WallClock = .system
}
