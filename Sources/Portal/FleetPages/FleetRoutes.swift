import FormData
import Foundation
import HTTPTypes
import Hummingbird
import Localization
package import PortalCore
package import PortalImports
package import PortalKit

/// The routes of devices, clients, uploads, sources, held readings and attestations.
package struct FleetRoutes: Sendable {
    private let jobs: JobService
    private let connections: ConnectionService
    private let summaries: ReadSummaries
    private let scheduler: Scheduler
    private let meters: MeterRequests = .init()

    package init(jobs: JobService, connections: ConnectionService, scheduler: Scheduler) {
        self.scheduler = scheduler
        self.jobs = jobs
        self.connections = connections
        summaries = ReadSummaries(jobs.context.client)
    }

    package func add(to router: PageRouter) {
        addClients(to: router)
        addDevices(to: router)
        addUploads(to: router)
        addSources(to: router)
        addReviews(to: router)
    }

    private func addClients(to router: PageRouter) {
        router.get(.clients) { try await ClientsPage(visit: $0).page($0.values) }
        router.get(.clients.csv) { try await ClientsPage(visit: $0).export($0.values) }
        router.post(.clients) { try await ClientsPage(visit: $0).change($0.values) }
        router.get(.application.route) {
            try await Admission(visit: $0).page(of: $0.id, $0.form)
        }
        router.loggedIn(.post, .switchAccount) { request, visit in
            try await AccountSwitch(visit: visit).perform(FormValues(request))
        }
    }

    private func addDevices(to router: PageRouter) {
        router.get(.devices) { try await DevicesPage(visit: $0).page($0.values) }
        router.get(.devices.csv) { try await DevicesPage(visit: $0).export($0.values) }
        router.get(.deviceTemplate) { _ in try DevicesPage.template(jobs.context.folder) }
        router.post(.devices) { try await DevicesPage(visit: $0).register($0.values) }
        router.get(.closeDevices) { _ in .redirect(.devices) }
        router.post(.closeDevices) { try await DeviceClosing(visit: $0).close($0.values) }
        router.get(.device.route) { visit in
            guard visit.values.filled(AttestedMeter.codeName) == nil else {
                return try await devicePage(visit).meter.page(visit.id, visit.form)
            }
            return try await devicePage(visit).page(visit.id, notice: visit.form.notice)
        }
        router.post(.device.route) { visit in
            guard visit.values.filled(AttestedMeter.codeName) == nil else {
                return try await devicePage(visit).meter.confirm(visit.id, visit.values)
            }
            return try await devicePage(visit).change(visit.id, visit.values)
        }
    }

    private func devicePage(_ visit: Visit) -> DevicePage {
        DevicePage(visit: visit, jobs: jobs, meters: meters)
    }

    private func addUploads(to router: PageRouter) {
        router.get(.readings) { try await ReadingsPage(visit: $0, jobs: jobs).page() }
        router.post(.readings) { try await ReadingsPage(visit: $0, jobs: jobs).take($0.values) }
        router.on(.post, .upload) { [gate = router.gate] request, visit in
            guard let visit else { return Self.loginWithoutFile(request, gate) }
            return try await Upload(visit: visit, jobs: jobs, summaries: summaries).take(request)
        }
        router.get(.jobs) { visit in
            let model: JobListModel = try await JobListModel(
                JobQuery(visit.values, visit.visitor), offset: Int(visit.values["offset"]) ?? 0,
                jobs.context.store)
            return .page(JobListView(model: model).page)
        }
        router.get(.jobs.csv) { visit in
            let model: JobListModel = try await JobListModel(
                JobQuery(visit.values, visit.visitor), limit: .max, jobs.context.store)
            return .file(model.csv, name: "files.csv")
        }
        router.get(.job.route) { try await jobPage($0).page($0.id, $0.values) }
        router.post(.job.route) { try await jobPage($0).start($0.id, $0.values) }
        for list in ReviewExport.List.allCases {
            router.get(.jobRows(list.rawValue).route) {
                try await jobPage($0).download(list, $0.id, $0.values)
            }
        }
    }

    private func jobPage(_ visit: Visit) -> JobPage {
        JobPage(visit: visit, jobs: jobs, summaries: summaries)
    }

    /// A file does not go through the login: it is chosen again, on the page where it was.
    private static func loginWithoutFile(_ request: Request, _ gate: PageGate) -> PortalAnswer {
        let page: String? = request.headers[.referer].flatMap { URLComponents(string: $0)?.path }
        var values: FormValues = FormValues()
        values.add(page ?? PortalURL.overview.text, as: "to")
        let problem: Phrase = Phrase("Your session has expired. Log in and choose the file again.")
        return .page(gate.entrance.login(values, problem: problem))
    }

    private func addSources(to router: PageRouter) {
        router.get(.sources) {
            try await SourcesPage(visit: $0, connections: connections).list($0.form)
        }
        router.post(.sources) {
            try await SourcesPage(visit: $0, connections: connections).add($0.values)
        }
        router.get(.source.route) {
            try await ConnectionPage(visit: $0, connections: connections).page($0.id, $0.form)
        }
        router.post(.source.route) {
            try await ConnectionPage(visit: $0, connections: connections).change($0.id, $0.values)
        }
        router.get(.sourceFindings.route) {
            try await FindingsPage(visit: $0, connections: connections).page($0.id, $0.values)
        }
        router.get(.sourceLinks.route) { try await linkPage($0).page($0.id, $0.form) }
        router.postFiles(.sourceLinks.route) { try await linkPage($0).propose($0.id, $1) }
        router.get(.sourceReview.route) {
            try await LinkReviewPage(visit: $0, connections: connections).page($0.id, $0.form)
        }
        router.post(.sourceReview.route) {
            try await LinkReviewPage(visit: $0, connections: connections).decide($0.id, $0.values)
        }
    }

    private func linkPage(_ visit: Visit) -> LinkPage {
        LinkPage(visit: visit, connections: connections, jobs: jobs)
    }

    private func addReviews(to router: PageRouter) {
        router.get(.reviews) { try await reviewsPage($0).list($0.values) }
        router.post(.reviews) { try await reviewsPage($0).decideAll($0.values) }
        router.get(.review.route) { try await reviewsPage($0).page(of: $0.id, $0.form) }
        router.post(.review.route) { try await reviewsPage($0).decide($0.id, $0.values) }
        router.get(.screen) { try await ScreenPage(visit: $0, scheduler: scheduler).page($0.form) }
        router.post(.screen) {
            try await ScreenPage(visit: $0, scheduler: scheduler).change($0.values)
        }
        router.get(.attestations) { try await attestationsPage($0).list($0.values) }
        router.post(.attestations) { try await attestationsPage($0).issueAll($0.values) }
        router.get(.attestation.route) { try await attestationsPage($0).page(of: $0.id) }
        router.post(.attestation.route) { try await attestationsPage($0).revoke($0.id, $0.values) }
    }

    private func reviewsPage(_ visit: Visit) -> ReviewsPage {
        ReviewsPage(visit: visit, summaries: summaries)
    }

    private func attestationsPage(_ visit: Visit) -> AttestationsPage {
        AttestationsPage(visit: visit, summaries: summaries)
    }
}
