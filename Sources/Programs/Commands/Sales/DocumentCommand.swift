import ArgumentParser
import Client
import Ledger
import LedgerSchema
import Primitives
import Workflows

struct DocumentCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "document", abstract: "Send, read and review private documents.",
        subcommands: Procedures.document + [List.self, Show.self])

    struct List: ListCommand {
        typealias Item = DocumentRecord
        static let configuration: CommandConfiguration = CommandConfiguration(
            commandName: "list", abstract: "List documents as the ledger shows them.",
            discussion: "Example: drec document list --party A3 --kind case")
        @OptionGroup var options: ListOptions
        @OptionGroup var given: DescribedOptions<Self>

        func line(_ item: V1.DocumentHeader) -> String {
            let readers: String = item.readers.map(\.description).joined(separator: ", ")
            return "\(item.number)  \(item.kind)  \(item.time)  from \(item.author)"
                + (readers.isEmpty ? "" : " to \(readers)") + (item.withdrawn ? "  withdrawn" : "")
        }
    }

    struct Show: AsyncParsableCommand {
        static let configuration: CommandConfiguration = CommandConfiguration(
            commandName: "show", abstract: "Show a document's contents, and save its files.",
            discussion: "Example: drec document show 52 --save papers --key audit.key --account A7")
        @OptionGroup var signing: SigningOptions
        @Argument(help: ArgumentHelp(RequestField.document.help)) var document: LogIndex
        @Option(help: "A directory to save the files in.") var save: String?

        func run() async throws {
            try await signing.withBusiness { business in
                let opened: OpenedDocument = try await business.document(document)
                if let save {
                    try NewFile.makePrivateDirectory(save)
                    for (index, listed) in opened.files.enumerated() {
                        let file: DocumentFile = try await business.file(listed.hash, of: document)
                        try NewFile.write(file.bytes, to: "\(save)/\(index + 1)-\(file.safeName)")
                    }
                }
                signing.node.answer(opened.json, or: opened.jsonWithDecimals(in: nil).outline())
            }
        }
    }
}
