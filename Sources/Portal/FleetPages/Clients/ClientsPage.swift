import Client
import FormData
import HTTPTypes
import Ledger
import Localization
import Markup
import PortalCore
package import PortalKit
import Primitives
import Wire

/// An account's clients, and the applications that the user decides.
struct ClientsModel: Sendable {
    struct Applicant: Sendable {
        let id: Int64
        let company: String
        let person: String
        let kind: ProtoAccountKind
        let country: String
        let applied: Timestamp
        var details: [String: String] = [:]
        var papers: [String] = []
    }

    let own: AccountID
    let maySponsor: Bool
    var clients: [FleetAccount] = []
    var applicants: [Applicant] = []
}

extension ClientsModel.Applicant {
    init(_ application: Application, papers: [String]) {
        self.init(
            id: application.id, company: application.name, person: application.applicant,
            kind: application.kind, country: application.country,
            applied: Timestamp(application.made), details: application.details, papers: papers)
    }
}

/// Lists and registers clients, and answers applications.
package struct ClientsPage: VisitorPage {
    package let visit: Visit

    package init(visit: Visit) { self.visit = visit }

    package var decidesApplications: Bool {
        visitor.maySponsor && visitor.own == pages.settings.sponsor
    }

    /// - Parameter values: the list's filters, or a form that is shown again.
    func page(
        _ values: FormValues = FormValues(), problems: [String: String] = [:],
        notice: HTML = .empty
    ) async throws -> PortalAnswer {
        var model = ClientsModel(
            own: visitor.own, maySponsor: visitor.maySponsor, clients: try await clients(values))
        if decidesApplications {
            let papers: [Int64: [String]] = try await store.paperNames()
            model.applicants = try await store.applications().map {
                .init($0, papers: papers[$0.id] ?? [])
            }
        }
        return .page(
            ClientsView(model: model, values: values, problems: problems, notice: notice).page)
    }

    func export(_ query: FormValues) async throws -> PortalAnswer {
        .file(ClientTable(try await clients(query), query).csv, name: "clients.csv")
    }

    private func clients(_ query: FormValues) async throws -> [FleetAccount] {
        let loader = FleetLoader(visit: visit)
        return try await loader.withUploads(
            loader.clients(year: query.totalsYear), at: context.clock.now)
    }

    // MARK: Changes

    func change(_ values: FormValues) async throws -> PortalAnswer {
        guard visitor.maySponsor else {
            return .problem(
                Phrase("Your account cannot register others"),
                "<p>\(tr("Ask the member who runs this portal."))</p>", .forbidden)
        }
        if let id = Int64(values["application"]) {
            return try await Admission(visit: visit).answer(id, values)
        }
        guard let key = PublicKey(hex: values["link"]) else { return try await register(values) }
        guard let (name, code) = try await pages.authenticator.newLink(key, by: ownSigner)
        else {
            return try await page(notice: .notice(tr("That person has already joined."), .neutral))
        }
        return try await page(notice: invitation(name, code))
    }

    private func register(_ values: FormValues) async throws -> PortalAnswer {
        var problems: [String: String] = [:]
        if values["person"].isEmpty {
            problems["person"] = Phrase("Enter the name of the person to invite.").localized
        }
        guard let request = AccountForm.request(values, &problems), problems.isEmpty else {
            return try await page(values, problems: problems)
        }
        let roles = ClientMandate(rawValue: values["lent"])?.roles ?? []
        let name = values["person"].limited(to: 100)
        do {
            let (account, code) = try await pages.authenticator.register(
                request, for: name, lending: roles, by: ownSigner,
                as: operation("register", values, roles: .admin))
            let notice: HTML = .done(tr("{name} is registered.", ["name": account.description]))
            return try await page(
                notice: notice + (code.map { invitation(name, $0) } ?? .doneBefore))
        } catch ClientFailure.refused(let reason) {
            return try await page(values, problems: ["legalName": reason.localized])
        }
    }

    private func invitation(_ name: String, _ code: String) -> HTML {
        InvitationView(name: name, code: code, address: pages.settings.address).notice
    }
}
