import Intake
import LedgerSchema
import Localization
import Markup
import Primitives
import Testing
import Wire

@testable import Client
@testable import FleetPages
@testable import FormData
@testable import PortalImports
@testable import PortalKit
@testable import PortalSamples

@Suite("Attestations")
struct AttestationPagesTests {
    private typealias Sample = AccessSamples

    /// A submission of A4. A2 has attested it if its entry is even.
    private static func json(_ entry: Int) -> String {
        """
        {"entry":\(entry),"account":"A4","project":"P101","readsCount":30,"status":"open",
        "readsRoot":"\(Sample.digest)","submitted":"2026-07-02T00:00:00Z","wattHours":12000000,
        "attestations":[\(entry.isMultiple(of: 2) ? #"{"entry":999,"account":"A2"}"# : "")]}
        """
    }

    private func submission(_ entry: Int) throws -> Submission {
        let record = try Resource.verification(LogIndex(1)).decode(Array(Self.json(entry).utf8))
        return Submission(
            record: record, facility: "F-1", names: Sample.names, summary: Sample.summary)
    }

    @Test func `paging reaches every pending submission once, in five requests a page`()
        async throws
    {
        let node = CannedNode { _, query in
            guard query["status"] == "open" else { return #"{"items":[]}"# }
            let isFirst = query["cursor"].isEmpty
            let items = (isFirst ? 42...241 : 1...41).reversed().map(Self.json).joined(
                separator: ",")
            return "{\"items\":[\(items)],\"next\":\(isFirst ? "\"rest\"" : "null")}"
        }
        let client = NodeClient(transport: node)
        var (url, seen): (String?, [UInt64]) = ("?", [])
        while let query = url?.drop(while: { $0 != "?" }).dropFirst(), seen.count < 500 {
            let model = try await AttestationListModel.load(
                FormValues(encoded: query), for: Sample.other, isAttestor: true, client,
                ReadSummaries(client))
            try #require((1...20).contains(model.submissions.count))
            #expect(node.takeCount() == 5)
            seen += model.submissions.map(\.record.entry.rawValue)
            url = model.list.links.next
        }
        #expect(seen == Array(stride(from: 241, through: 1, by: -2)))
    }

    @Test func `the list names the facility, its owner and its attestors`() throws {
        let model = AttestationListModel(
            account: AccountID(9), selection: .pending, submissions: try [1, 2].map(submission),
            hasFrozen: true, list: PagedList(export: "/all"))
        try expectPage(has: [
            "F-1 Hill <School> 1 Jun 2026 to 30 Jun 2026 12,000 Nobody yet", "12,000 شمس Solar",
            "are frozen", "Export CSV",
        ]) { AttestationListView(model: model).page }
    }

    @Test func `each role gets only its own form`() throws {
        let cases: [(role: SubmissionView.Role, button: String?)] = [
            (.owner, "Preview the changes"), (.attestor(hasAttested: false), "Compare readings"),
            (.attestor(hasAttested: true), "Revoke attestation"), (.observer, nil),
        ]
        for (role, button) in cases {
            try expectPage(
                has: [button ?? "12,000 kWh"],
                lacks: cases.compactMap(\.button).filter { $0 != button }
            ) { SubmissionView(model: try submission(2), role: role).page }
        }
    }

    private func findings(differing count: UInt64) -> ComparisonFindings {
        ComparisonFindings(
            rowCount: 365, overlaps: true, corrects: count > 0,
            devices: [
                .init(id: "D5", recorded: 9_000, own: 8_000, rows: 365, agreeing: 365 - count)
            ],
            differences: (0..<count).map {
                .init(
                    device: "D5", start: Sample.june($0 + 1).rawValue,
                    end: Sample.june($0 + 2).rawValue, recorded: 400_000,
                    own: $0 == 100 ? nil : 399_999)
            },
            names: ["Roof"])
    }

    @Test func `only agreeing readings can be attested, and all differences can be seen`() throws {
        let job = Job(
            id: 7, account: Sample.other, publicKey: try Sample.key(1), seed: nil,
            kind: .comparison, name: "june.csv", choices: ReadChoices(), state: .preview, done: 0,
            size: 10, counts: Job.Counts(), problem: nil, channel: .csv, made: 0, replaces: false,
            evidence: LogIndex(77))
        var view = ComparisonView(job: job, evidence: LogIndex(77), choices: ReadChoices())
        try expectPage(has: ["All readings agree", "Attest readings", "365 of 365"]) {
            view.page(findings(differing: 0))
        }
        let found = findings(differing: 101)
        try expectPage(
            has: ["101 of 365 readings", "400 399.999", "1–100 of 101"],
            lacks: ["Attest readings", "Replace", "Missing"]
        ) { view.page(found) }
        (view.isOwner, view.query) = (true, FormValues(encoded: "differences=100"))
        try expectPage(has: ["400 Missing", "Replace them with yours"], lacks: ["399.999"]) {
            view.page(found)
        }
        #expect(found.csv.hasSuffix("\r\nD5,2026-09-09T00:00:00Z,2026-09-10T00:00:00Z,400000,\r\n"))
    }
}
