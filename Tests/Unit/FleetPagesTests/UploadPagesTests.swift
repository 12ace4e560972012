import Intake
import Ledger
import Localization
import Markup
import Primitives
import Testing
import Wire

@testable import Client
@testable import FleetPages
@testable import FormData
@testable import PortalCore
@testable import PortalImports
@testable import PortalKit
@testable import PortalSamples

@Suite struct UploadPagesTests {
    private static let day = Timestamp(1_780_272_000)
    private static let names = ["PV Yield", "Time", "Site", "Load", "Total Yield"]

    private func job(
        _ state: Job.State = .preview, _ kind: Job.Kind = .reads, counts: Job.Counts = Job.Counts(),
        problem: ImportProblem? = nil, choices: ReadChoices = ReadChoices()
    ) throws -> Job {
        let key = try #require(SigningKey(seed: [UInt8](repeating: 1, count: 32)))
        return Job(
            id: 7, account: AccountID(2), publicKey: key.publicKey, seed: nil, kind: kind,
            name: "<june>.csv", choices: choices, state: state, done: 5, size: 10, counts: counts,
            problem: problem, channel: .csv, made: Self.day.rawValue, replaces: false, evidence: nil
        )
    }

    private var refusals: RefusalSummary {
        var summary = RefusalSummary()
        summary.add(
            RefusedRow(RowProblem(line: 2, column: "PV Yield", message: Phrase("negative energy"))))
        for line in 3...122 {
            summary.add(
                RefusedRow(
                    line: line, device: "KSM-\(line % 2)", cause: .unknownDevice,
                    problem: ImportProblem(Phrase("No device with this ID is registered."))))
        }
        return summary
    }

    private var findings: ReadingsFindings {
        let roles: [ColumnRole] = [.generation, .start, .device, .consumption, .counter]
        var found = ReadingsFindings(
            outline: ColumnOutline(
                columns: zip(Self.names, roles).map { .init(name: $0, example: "5.91", role: $1) }))
        var issuance = ExpectedIssuance()
        (issuance.wattHours, issuance.drecs) = (65_412_600, 65_412)
        found.owners = [
            .init(
                id: AccountID(5), name: "Schools Trust", devices: 64, rows: 38_373,
                issuance: issuance)
        ]
        found.counts = [.accepted: 38_349, .refused: 121, .duplicate: 24]
        (found.refusals, found.period, found.deviceCount) = (refusals, Self.day...Self.day, 66)
        found.devices = [
            .init(
                name: "KSM-14", owner: AccountID(5), rows: 600, wattHours: 1_500,
                period: found.period)
        ]
        found.evidence.typicalDay = (0..<24).map { UInt64(max(0, 6 - abs($0 - 12))) * 1_000 }
        (found.evidence.dailyYield, found.evidence.counterDeviation) = (4_100, 2)
        return found
    }

    /// Also checks that the page is translated completely.
    private func review(
        _ content: UploadReviewModel.Content, of job: Job? = nil, replaces: Bool = false
    ) throws -> PortalPage {
        let job = try job ?? self.job()
        let view = UploadReviewView(
            model: UploadReviewModel(
                job: job, choices: job.choices, content: content, replaces: replaces,
                mayServeClients: true))
        expectTranslated(except: Self.names) { view.page }
        return view.page
    }

    private func expect(
        _ page: PortalPage, says texts: String..., location: SourceLocation = #_sourceLocation
    ) {
        let text = page.text
        #expect(texts.filter { !text.contains($0) } == [], "\(text)", sourceLocation: location)
    }

    @Test("The review shows the column, the evidence, the problems and totals that add up")
    func readings() throws {
        let page = try review(.readings(findings))
        expect(
            page, says: "<june>.csv · Schools Trust · 38,494 rows",
            "“PV Yield” as solar generation", "It follows the sun", "4.1 kWh per kW",
            "counter by 0.2%", "A typical day", "3 things to check",
            "120 rows are for a device that isn't registered",
            "Accepted 38,349 Duplicates 24 Refused 121 Total 38,494", "Carried forward 0.6 kWh",
            "Issue 65,412 D-RECs", "Showing 1 of 66.")
        #expect(page.markup.contains("<option value=\"\" selected>Solar generation"))
        #expect(page.markup.contains("<option value=\"3:generation\">"))
    }

    @Test func `an assumed time zone is named, and UTC is one link away`() throws {
        #expect(try !review(.readings(findings)).markup.contains("time-zone="))
        var model: UploadReviewModel = try .init(
            job: job(), choices: ReadChoices(), content: .readings(findings))
        model.assumedZone = "Asia/Taipei"
        let view: UploadReviewView = .init(model: model)
        #expect(view.page.markup.contains("Asia/Taipei"))
        #expect(view.page.markup.contains("time-zone=UTC"))
    }

    @Test("A check that failed is a warning, and one that was not made is not shown")
    func evidence() throws {
        var found = findings
        found.evidence = GenerationEvidence()
        found.evidence.typicalDay = Array(repeating: 500, count: 24)
        let page = try review(.readings(found))
        expect(page, says: "It does not follow the sun 25% at night")
        #expect(!page.text.contains("per kW") && !page.text.contains("lifetime counter by"))
    }

    @Test("A partial check promises no exact number")
    func partial() throws {
        var found = findings
        found.counts[.unchecked] = 9
        expect(
            try review(.readings(found)), says: "≥ 65,412", "9 rows are not checked yet",
            "Preview as a correction", "Record these readings")
    }

    @Test func correction() throws {
        var found = findings
        let change = ReadCorrection(
            device: "KSM-14", start: Self.day, end: Timestamp(Self.day.rawValue + 3_600),
            before: 9_000, after: 4_500)
        found.corrections = .init(count: 1, before: 9_000, after: 4_500, shown: [change])
        let page = try review(.readings(found), replaces: true)
        expect(page, says: "Total 9 4.5 −4.5", "D-RECs withdrawn ≈ 9", "Correct these readings")
        found.result.lostWattHours = 1_000
        expect(try review(.readings(found), replaces: true), says: "D-RECs withdrawn ≈ 10")
    }

    @Test func clients() throws {
        var found = findings
        found.owners.append(
            .init(id: AccountID(6), name: "شمس", devices: 1, rows: 7, issuance: found.issuance))
        expect(
            try review(.readings(found)), says: "شمس A6 1 7 65,412.6 65,412",
            "Total 65 38,380 130,825.2 130,824", "Issued to 2 accounts")
    }

    @Test("A question about a column is a list, with nothing ticked")
    func question() throws {
        let table = try TableFile(bytes: Array("Time,PV 1 (kWh),PV 2 (kWh)\n2026-03-10,1,2\n".utf8))
        let problem = try #require(throws: IntakeError.self) { try ReadFile(table) }.problem
        let page = try review(
            .unread(problem, ColumnOutline(table)), of: job(choices: ReadChoices(unit: "kWh")))
        expect(page, says: "Several columns can be", "We applied your choices")
        #expect(page.markup.contains("type=\"checkbox\" name=\"column\" value=\"PV 2 (kWh)\">"))
        #expect(!page.text.contains("--"))
    }

    @Test func devices() throws {
        var found = DeviceFindings(
            validRows: 4, refusals: refusals, unusedColumns: ["colour"],
            assumedColumns: ["offTaker"])
        found.owners = [.init(id: AccountID(5), name: "Schools Trust", devices: 4, watts: 98_000)]
        found.samples = [
            .init(
                name: "roof", kind: Phrase("Rooftop"), offTaker: Phrase("School"), country: "KEN",
                watts: 24_500, commissioned: Self.day.rawValue, meter: nil)
        ]
        expect(
            try review(.devices(found), of: job(.preview, .devices)),
            says: "roof Rooftop School Kenya 24.5", "Schools Trust A5 4 98", "Not read: colour",
            "Valid 4 To check 121 Total 125")
    }

    @Test(arguments: [
        (Job.State.waiting, "processing continues"), (.done, "2 readings were held"),
        (.stopped, "Check the setting “Unit”."),
    ])
    func progress(state: Job.State, text: String) throws {
        let counts = Job.Counts(
            recorded: 1_200, known: 1, refused: 121, held: 2, unattested: 1, stillHeld: 1)
        let problem = state == .stopped ? ReadQuestion.unitMissing(column: "Load").problem : nil
        let view = JobView(
            model: JobModel(
                job: try job(state, counts: counts, problem: problem), refusals: refusals))
        expect(view.page, says: "1,200 recorded, 1 already known, 121 refused", text)
        #expect((view.page.refresh != nil) == (state == .waiting))
        expectTranslated { view.page }
    }

    @Test func lists() throws {
        let files = JobListModel(
            query: JobQuery(account: AccountID(2), roles: .metering, state: .done), total: 51,
            jobs: Array(repeating: try job(.done), count: 50))
        expect(JobListView(model: files).page, says: "1–50 of 51")
        #expect(JobListView(model: files).page.markup.contains("/my/jobs?state=done&amp;offset=50"))
        expectTranslated { JobListView(model: files).page }
        let view = ReadingsView(model: ReadingsModel(servesClients: true, files: files))
        expect(view.page, says: "One file can cover all your clients", "Showing 50 of 51.")
        expectTranslated { view.page }
    }

    @Test(
        "A typed reading takes either notation, and no day that has not ended",
        arguments: ["1,234.5", "1.234,5"])
    func single(energy: String) {
        let values = FormValues(
            encoded: "device=roof&from=2026-05-01&to=2026-05-31&energy=" + energy)
        var problems: [String: String] = [:]
        #expect(
            SingleReading(values, now: Self.day, &problems)?.table.hasSuffix(
                "2026-06-01T00:00:00Z,1234500\r\n") == true)
        #expect(SingleReading(values, now: Timestamp(Self.day.rawValue - 1), &problems) == nil)
        #expect(problems == ["to": "That day has not ended yet."])
    }

    @Test("Choices survive a link, and a complete form can clear them")
    func choices() {
        var choices = ReadChoices(timeZone: "+05:30", columns: ["A & B", "C"], only: ["Flow=PV"])
        (choices.roles, choices.servesClients) = ([2: .device], true)
        #expect(
            ReadChoices(
                FormValues(encoded: choices.url(PortalURL(known: "")).text.dropFirst()),
                else: ReadChoices())
                == choices)
        #expect(ReadChoices(FormValues(encoded: "role=-1:device&role=x"), else: choices) == choices)
        #expect(
            ReadChoices(FormValues(encoded: "chosen=yes&role="), else: choices) == ReadChoices())
    }

    @Test("A token's client is told parameters, and a column's own dashes stay")
    func parameters() {
        #expect(
            ReadQuestion.unitMissing(column: "--unit x").problem.parameterText
                == "The file does not say the unit of “--unit x”. Use ?unit=kWh or ?unit=Wh.")
    }

    @Test(arguments: [
        ([ReadAnswer(.unit, "")], "Leave out ?unit."),
        ([ReadAnswer(.only, "a"), ReadAnswer(.device, "")], "?only=a, or leave out ?device."),
    ])
    func `a wrong parameter is to be left out, not emptied`(answers: [ReadAnswer], end: String) {
        let problem = ImportProblem(Phrase(verbatim: "Wrong."), remedy: .choose(answers))
        #expect(problem.parameterText.hasSuffix(end))
    }
}
