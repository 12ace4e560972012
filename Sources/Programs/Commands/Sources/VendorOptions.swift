import ArgumentParser
import Client
import Connectors
import Foundation
import Intake
import Ledger
import Primitives

/// The connector, region and credentials with which a command contacts a vendor.
struct VendorOptions: ParsableArguments {
    private static let credentialsByteLimit: Int = 65_536

    @Argument(help: "A connector's name, or the path of a description that ends in .json.")
    var connector: String
    @Option(help: "A node's configuration file, to use the descriptions in its portal/connectors.")
    var config: String?
    @Option(help: "The vendor's region, if it has several.") var region: String?
    @Option(
        help: """
            A JSON file with the credentials by field name. Missing ones come from the \
            environment, such as DREC_SOURCE_TOKEN, or from a prompt.
            """) var credentials: String?
    @Flag(help: "Print JSON.") var json: Bool = false

    func open() throws -> VendorAccount {
        let connector: Connector = try find()
        let regions: [Connector.Region] = connector.regions.filter {
            region == nil || $0.name.lowercased() == region?.lowercased()
        }
        guard regions.count == 1 else {
            throw ValidationError(
                "--region must be "
                    + connector.regions.map(\.name.shellWord).joined(separator: " or "))
        }
        return VendorAccount(
            connector, region: regions[0], answers: try answers(to: connector.fields))
    }

    private func find() throws -> Connector {
        if connector.hasSuffix(".json") || connector.contains("/") {
            do { return try ConnectorCatalogue.connector(inFile: connector) } catch {
                throw ClientFailure.failed("\(connector): \(error)")
            }
        }
        let folder: String? = try config.map {
            PortalFiles.folder(try NodeConfiguration.asStarted($0).data)
                + "/connectors"
        }
        let catalogue: ConnectorCatalogue = ConnectorCatalogue(folder: folder)
        catalogue.problems.forEach(Output.note)
        guard let found: Connector = catalogue[connector] else {
            throw ClientFailure.failed(
                "there is no connector \(SettingReader.shown(connector)); available: "
                    + catalogue.connectors.map(\.name).joined(separator: ", "))
        }
        return found
    }

    private func answers(to fields: [Connector.Field]) throws -> [String: String] {
        var answers: [String: String] = try stored(names: fields.map(\.name))
        for field: Connector.Field in fields {
            answers[field.name] =
                answers[field.name] ?? ProcessInfo.processInfo.environment[field.variable]
        }
        let open: [Connector.Field] = fields.filter { answers[$0.name] == nil }
        guard
            let missing: Connector.Field = open.first(where: {
                !$0.isOptional && $0.choices.isEmpty
            })
        else { return answers }
        guard isatty(STDIN_FILENO) == 1 else {
            throw ValidationError(
                "\(missing.name) is missing: use --credentials FILE or set \(missing.variable)")
        }
        for field: Connector.Field in open { answers[field.name] = field.prompt() }
        return answers
    }

    /// Messages quote neither the file nor its name, which may be a secret typed by mistake.
    private func stored(names: [String]) throws -> [String: String] {
        guard let credentials else { return [:] }
        guard
            let data: Data = try? FileHandle(forReadingAtPath: credentials)?.read(
                upToCount: Self.credentialsByteLimit),
            let answers: [String: String] = try? JSONDecoder().decode(
                [String: String].self, from: data), answers.keys.allSatisfy(names.contains)
        else {
            throw ClientFailure.failed(
                "--credentials must name a JSON file with strings for "
                    + names.joined(separator: ", "))
        }
        return answers
    }
}

extension Connector.Field {
    fileprivate var variable: String {
        "DREC_SOURCE_" + name.uppercased().replacing("-", with: "_")
    }

    fileprivate func prompt() -> String? {
        let hint: String =
            !choices.isEmpty
            ? " (\(choices.joined(separator: " or ")))" : isOptional ? " (optional)" : ""
        let question: String = Output.printable("\(label)\(hint): ")
        if isSecret { return getpass(question).map { String(cString: $0) } }
        Output.error(question)
        return readLine()
    }
}
