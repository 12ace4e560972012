import ArgumentParser
import Catalogue
import Client
import Foundation
import Ledger
import Primitives
import Wire

struct EACCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "eac", abstract: "Certificates of official registries, 1 MWh each.",
        discussion: """
            EAC104-2026-3 is D-RECs 2001 to 3000 of a series. Its owner requests it from a \
            registry, and a registrar of the programme records the registry's answer.
            """,
        subcommands: [
            List.self, Show.self, Due.self, Request.self, Export.self, Anchor.self, Refuse.self,
            Cancel.self, Retired.self,
        ])

    struct List: ListVerb {
        typealias Item = CertificateRecord
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List what was requested and issued.", discussion: "Example: drec eac list")
        @OptionGroup var options: ListOptions
        @OptionGroup var given: DescribedOptions<Self>

        func line(_ item: CanonicalJSON) -> String {
            let (day, retirement) = (item.text("issued").prefix(10), item.text("retirement"))
            return "\(item.text("eacs"))  "
                + (item["issued"] == .null
                    ? "requested"
                    : "issued as number \(item.text("number")) on \(day)")
                + (retirement.isEmpty ? "" : "  retired as \(retirement)") + item.standingRemark
        }
    }

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "show",
            abstract: "Show what an EAC is made of.",
            discussion: "Example: drec eac show EAC104-2026-3")
        @OptionGroup var node: NodeOptions
        @Argument(help: "The EAC, or several as EAC104-2026-1..4.") var eac: EACArgument

        func run() async throws {
            let answer = try await node.client.json("/v1/eacs/\(eac.text)")
            if node.json { return Output.json(answer) }
            for record in answer["records"]?.array ?? [] {
                Output.line(
                    "\(record.text("id"))  \(record.text("kind"))  "
                        + "\(record.text("wattHours")) Wh"
                        + (record.text("device").isEmpty
                            ? ""
                            : "  \(record.text("device"))  \(record.text("start")) to "
                                + record.text("end")))
            }
            if answer["truncated"] == .boolean(true) {
                Output.line("There are more granules than fit in one response.")
            }
            if answer["standing"]?.string != nil {
                for line in answer.standingLines { Output.line(line) }
            }
        }
    }

    struct Request: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "request",
            abstract: "Request certificates of a registry; their D-RECs are locked.",
            discussion: """
                Example: drec eac request EAC104-2026-1..4 --programme 3 --key developer.key \
                --account A2
                """)
        @OptionGroup var signing: SigningOptions
        @Argument(help: "Whole EACs, such as EAC104-2026-1..4.") var eacs: EACArgument
        @Option(help: "The programme's number; drec programme list has them.") var programme: UInt64
        @OptionGroup var question: Question

        func run() async throws {
            var action = ProtoRequestCertificates()
            (action.project, action.vintage) = (eacs.project, eacs.vintage)
            (action.first, action.last) = (eacs.first, eacs.last)
            action.programme = programme
            try await signing.client.requireUsable([eacs.range])
            try question.show("\(eacs.amount) will be locked until the registry answers.")
            try await signing.submit(.requestCertificates(action), saying: "\(eacs.text) requested")
        }
    }

    struct Anchor: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "anchor",
            abstract: "As a registrar: the registry has issued them.",
            discussion: """
                A number that the registry has both with and without a block needs --yes.

                Example: drec eac anchor EAC104-2026-1..4 --number 501 --block NJ-2026 \
                --issued 2026-07-31 --document issue.pdf --key registrar.key --account A7
                """)
        @OptionGroup var signing: SigningOptions
        @Argument(help: "EACs that were requested, from the first on.") var eacs: EACArgument
        @Option(help: "The registry's number of the first; the others follow.") var number: UInt64
        @Option(help: "The block in which these numbers are unique.") var block = ""
        @Option(help: "The day on which the registry issued them.") var issued: Moment
        @Option(help: "The registry's document, whose hash is recorded.") var document: String
        @OptionGroup var question: Question

        func run() async throws {
            var action = eacs.anchor
            action.number = number
            action.block = block
            action.issued = issued.timestamp.rawValue
            action.document = try EACArgument.hash(document)
            if let doubt = try eacs.doubt(about: issued, "--issued") {
                try question.show("The day of issue is permanent.\(doubt)")
            }
            signing.report(
                try await signing.submit(.anchorCertificates(action), asking: question),
                "\(eacs.text) are the registry's from number \(number) on")
        }
    }

    struct Refuse: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "refuse",
            abstract:
                "As a registrar: the registry refuses to issue them; their D-RECs are free again.",
            discussion: "Example: drec eac refuse EAC104-2026-1 --key registrar.key --account A7")
        @OptionGroup var signing: SigningOptions
        @Argument(help: "EACs that were requested, from the first on.") var eacs: EACArgument

        func run() async throws {
            var action = eacs.anchor
            action.refused = true
            try await signing.submit(.anchorCertificates(action), saying: "\(eacs.text) refused")
        }
    }

    struct Retired: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "retired",
            abstract: "As a registrar: the registry has retired them, too.",
            discussion: """
                Example: drec eac retired EAC104-2026-1..2 --id R-77 --on 2026-09-01 \
                --document retirement.pdf --key registrar.key --account A7
                """)
        @OptionGroup var signing: SigningOptions
        @Argument(help: "EACs that the registry has issued.") var eacs: EACArgument
        @Option(help: "The registry's id of the retirement.") var id: String
        @Option(help: "Its day.") var on: Moment
        @Option(help: "The registry's document, whose hash is recorded.") var document: String
        @OptionGroup var question: Question

        func run() async throws {
            var action = ProtoAnchorRetirement()
            (action.project, action.vintage) = (eacs.project, eacs.vintage)
            (action.first, action.last) = (eacs.first, eacs.last)
            action.id = id
            action.retired = on.timestamp.rawValue
            action.document = try EACArgument.hash(document)
            try question.show(
                "\(eacs.amount) will be retired permanently, whoever holds it."
                    + (try eacs.doubt(about: on, "--on") ?? ""))
            try await signing.submit(
                .anchorRetirement(action), saying: "\(eacs.text) retired at the registry")
        }
    }
}

/// Whole EACs.
struct EACArgument: ExpressibleByArgument {
    let range: DRECRange
    private let eacs: ClosedRange<UInt64>

    init?(argument: String) {
        guard let range = DRECRange(argument), let eacs = range.eacs else { return nil }
        (self.range, self.eacs) = (range, eacs)
    }

    var project: UInt64 { range.series.project.rawValue }
    var vintage: UInt32 { range.series.vintage }
    var first: UInt64 { eacs.lowerBound }
    var last: UInt64 { eacs.upperBound }
    var text: String { range.shortName }

    /// `EAC104-2026-1..4, 4 MWh,`
    var amount: String { "\(text), \(eacs.count) MWh," }

    /// A warning about a registry's date that lies before the vintage; nil for a plausible one.
    ///
    /// - Throws: for a date in the future.
    func doubt(about day: Moment, _ option: String) throws -> String? {
        // A day more, because the registry may be east of UTC.
        guard day.timestamp.rawValue <= SystemClock.now.rawValue + Timestamp.secondsPerDay else {
            throw ClientFailure.refused("\(option): \(day.timestamp) is in the future")
        }
        return CivilDay(day.timestamp).year < Int(vintage)
            ? " Check \(option): it lies before \(vintage), the year of this energy." : nil
    }

    var anchor: ProtoAnchorCertificates {
        var action = ProtoAnchorCertificates()
        (action.project, action.vintage) = (project, vintage)
        (action.first, action.last) = (first, last)
        return action
    }

    static func hash(_ path: String) throws -> Data {
        Data(Digest.sha256([UInt8](try KeyFile.readFile(path))).bytes)
    }
}
