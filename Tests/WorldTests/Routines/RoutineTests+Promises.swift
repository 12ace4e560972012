import Client
import Foundation
import Intake
import PortalAutomation
import PortalCore
import Primitives
import Testing

@testable import PortalImports

/// A preview, task or button uses the same rules as its action.
extension RoutineTests {
    @Test func `a preview counts held rows towards the ceiling, as the import does`() async throws {
        try await TestMember.run { member in
            let days = (1...30).map { day in
                let date = LocalDay(number: 20_969 + day)
                return "roof,\(date),\(date.advanced(by: 1)),\(day == 3 ? 900_000 : 170_000)\n"
            }
            let table = "device,start,end,wh\n" + days.joined()
            let id = try await member.upload(table, starts: false)
            let jobs = member.services.jobs
            let file = UploadedFile(
                path: jobs.files.file(id), account: TestAccount.owner.id, choices: ReadChoices())
            let preview = try await jobs.reader.readings(file)
            #expect(preview.doubtCount == 0)

            try await jobs.start(id, member.user(.owner).key(), ReadChoices(), replaces: false)
            try await member.runUntilIdle()
            let result = try #require(try await member.store.job(id)).counts
            #expect(result.held > 0 && result.refused > 1)
            #expect(preview.counts[.heldForReview] == result.held)
            #expect(preview.counts[.refused] == result.refused)
            #expect(preview.counts[.accepted] == result.recorded - result.held)
        }
    }
}
