import FormData
import Intake
import Ledger
package import PortalCore
package import PortalImports
import Primitives

extension JobQuery {
    init(_ values: FormValues, _ visitor: Visitor) {
        self.init(
            account: visitor.account, roles: visitor.roles,
            kind: Job.Kind.allCases.first { "\($0)" == values["kind"] },
            state: Job.State.allCases.first { "\($0)" == values["state"] }, text: values["q"],
            isOldestFirst: values["order"] == "oldest")
    }
}

/// One page of an account's files.
package struct JobListModel {
    static let pageSize = 50

    let query: JobQuery
    var offset = 0
    let total: Int
    let jobs: [Job]
}

extension JobListModel {
    package init(_ query: JobQuery, offset: Int = 0, limit: Int = pageSize, _ store: PortalStore)
        async throws
    {
        let total = try await store.jobCount(query)
        let offset = (0..<total).contains(offset) ? offset : 0
        self.init(
            query: query, offset: offset, total: total,
            jobs: try await store.jobs(query, offset: offset, limit: limit))
    }

    var csv: [UInt8] {
        let rows = jobs.map { job in
            [
                String(job.id), SpreadsheetCell.guarded(job.name), "\(job.kind)",
                "\(Timestamp(job.made))", "\(job.state)",
            ]
                + [job.counts.recorded, job.counts.known, job.counts.refused].map(\.description)
        }
        return DelimitedText.bytes(
            of: [["job", "file", "kind", "uploaded", "state", "recorded", "known", "refused"]]
                + rows)
    }
}
