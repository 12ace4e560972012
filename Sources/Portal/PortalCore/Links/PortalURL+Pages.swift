import Client
package import Primitives
package import Wire

/// Devices and readings.
extension PortalURL {
    package static let overview: PortalURL = PortalURL(page: "")
    package static let generationFile: PortalURL = PortalURL(page: "generation.csv")
    package static let search: PortalURL = PortalURL(page: "search")
    package static let clients: PortalURL = PortalURL(page: "clients")
    package static let devices: PortalURL = PortalURL(page: "devices")
    package static let deviceTemplate: PortalURL = PortalURL(page: "devices/template.xlsx")
    package static let closeDevices: PortalURL = PortalURL(page: "devices/close")
    package static let readings: PortalURL = PortalURL(page: "readings")
    package static let upload: PortalURL = PortalURL(page: "upload")
    package static let jobs: PortalURL = PortalURL(page: "jobs")
    package static let sources: PortalURL = PortalURL(page: "sources")
    package static let reviews: PortalURL = PortalURL(page: "reviews")
    package static let attestations: PortalURL = PortalURL(page: "attestations")

    package static let device: Pattern<DeviceID> = Pattern("devices") { "\($0)" }
    package static let job: Pattern<Int64> = Pattern("jobs") { "\($0)" }
    package static let source: Pattern<Int64> = Pattern("sources") { "\($0)" }
    package static let sourceFindings: Pattern<Int64> = Pattern("sources", suffix: "/findings") {
        "\($0)"
    }
    package static let sourceLinks: Pattern<Int64> = Pattern("sources", suffix: "/link") { "\($0)" }
    package static let sourceReview: Pattern<Int64> = Pattern("sources", suffix: "/review") {
        "\($0)"
    }
    package static let review: Pattern<LogIndex> = Pattern("reviews") { $0.urlText }
    package static let attestation: Pattern<LogIndex> = Pattern("attestations") { $0.urlText }
    package static let application: Pattern<Int64> = Pattern("applications") { "\($0)" }

    /// - Parameter list: the name of the CSV file, without its extension.
    package static func jobRows(_ list: String) -> Pattern<Int64> {
        Pattern("jobs", suffix: "/\(list).csv") { "\($0)" }
    }
}

/// Certificates and sales.
extension PortalURL {
    package static let certificates: PortalURL = PortalURL(page: "certificates")
    package static let certificateReview: PortalURL = PortalURL(page: "certificates/review")
    package static let signCertificates: PortalURL = PortalURL(page: "certificates/sign")
    package static let orders: PortalURL = PortalURL(page: "orders")
    package static let orderReview: PortalURL = PortalURL(page: "orders/review")
    package static let statements: PortalURL = PortalURL(page: "statements")
    package static let statementSheet: PortalURL = PortalURL(page: "statements/sheet")
    package static let market: PortalURL = PortalURL(page: "market")
    package static let registryCertificates: PortalURL = PortalURL(page: "official")
    package static let facilities: PortalURL = .init(page: "facilities")
    package static let registryFiles: Pattern<String> = .init("registry-files") { "\($0)" }
    package static let registry: PortalURL = PortalURL(page: "registry")
    package static let reservations: PortalURL = PortalURL(page: "reservations")
    package static let reservationReview: PortalURL = PortalURL(page: "reservations/review")
    package static let sell: PortalURL = PortalURL(page: "sell")
    package static let projects: PortalURL = PortalURL(page: "projects")
    package static let basket: PortalURL = PortalURL(page: "basket")
    package static let sales: PortalURL = PortalURL(page: "sales")
    package static let earnings: PortalURL = PortalURL(page: "earnings")
    package static let cases: PortalURL = PortalURL(page: "cases")
    package static let recalls: PortalURL = PortalURL(page: "recalls")
    package static let inspections: PortalURL = PortalURL(page: "inspections")
    package static let screen: PortalURL = PortalURL(page: "screen")
    package static let papers: PortalURL = PortalURL(page: "papers")
    package static let reports: PortalURL = PortalURL(page: "reports")
    package static let abuseReport: PortalURL = PortalURL(page: "report")

    package static let receipt: Pattern<LogIndex> = Pattern("receipts") { $0.urlText }
    package static let pendingTransaction: Pattern<String> = Pattern("sent") { "\($0)" }
    package static let offer: Pattern<LogIndex> = Pattern("market") { $0.urlText }
    package static let registryRequest: Pattern<String> = Pattern("registry") { "\($0)" }
    package static let reservation: Pattern<LogIndex> = Pattern("reservations") { $0.urlText }
    package static let sale: Pattern<LogIndex> = Pattern("sales") { $0.urlText }
    package static let invoice: Pattern<LogIndex> = Pattern("invoices") { $0.urlText }
    package static let attachment: Pattern<LogIndex> = Pattern("attachments") { $0.urlText }
    package static let caseThread: Pattern<LogIndex> = Pattern("cases") { $0.urlText }
    package static let recall: Pattern<LogIndex> = Pattern("recalls") { $0.urlText }
    package static let inspection: Pattern<LogIndex> = Pattern("inspections") { $0.urlText }
    package static let paper: Pattern<LogIndex> = Pattern("papers") { $0.urlText }
    package static let report: Pattern<String> = Pattern("reports") { "\($0)" }
    /// Nil for a new page.
    package static let project: Pattern<LogIndex?> = Pattern("projects") { $0?.urlText ?? "new" }

    /// The market's form for an offer. The name of a range needs no escaping.
    package static func sellOffer(range name: String) -> PortalURL {
        PortalURL(known: "\(market)?range=\(name)").at("sell")
    }

    package static func documents(_ kind: ProtoDocumentKind) -> PortalURL {
        switch kind {
        case .page: .projects
        case .evidence: .papers
        case .request, .message: .sales
        case .claim: .reports
        case .registry: .registryCertificates
        case .share: .earnings
        case .case, .unspecified, .UNRECOGNIZED: .cases
        }
    }

    package static func document(_ kind: ProtoDocumentKind, _ number: LogIndex) -> PortalURL {
        switch kind {
        case .page: .project(number)
        case .evidence: .paper(number)
        case .request, .message: .sale(number)
        case .claim: .reports
        case .registry: .registryCertificates
        case .share: .earnings
        case .case, .unspecified, .UNRECOGNIZED: .caseThread(number)
        }
    }
}

/// Logins and accounts.
extension PortalURL {
    package static let login: PortalURL = PortalURL(page: "login")
    package static let loginCode: PortalURL = PortalURL(page: "code")
    package static let logOut: PortalURL = PortalURL(page: "leave")
    package static let join: PortalURL = PortalURL(page: "join")
    package static let register: PortalURL = PortalURL(page: "register")
    package static let move: PortalURL = PortalURL(page: "move")
    package static let moveRequest: PortalURL = PortalURL(page: "request.json")
    package static let recover: PortalURL = PortalURL(page: "recover")
    package static let recoverySheet: PortalURL = PortalURL(page: "sheet")
    package static let newSheet: PortalURL = PortalURL(page: "new-sheet")
    package static let switchAccount: PortalURL = PortalURL(page: "act")
    package static let settings: PortalURL = PortalURL(page: "you")
    package static let people: PortalURL = PortalURL(page: "people")
    package static let keys: PortalURL = PortalURL(page: "keys")
    package static let restoredAccess: PortalURL = PortalURL(page: "restored")
    package static let activity: PortalURL = PortalURL(page: "activity")
    package static let network: PortalURL = PortalURL(page: "network")
    package static let notifications: PortalURL = PortalURL(page: "notifications")
    package static let email: PortalURL = PortalURL(page: "email")
    package static let emailConfirmation: PortalURL = PortalURL(page: "email/confirm")
    package static let webhooks: PortalURL = PortalURL(page: "webhooks")
    package static let help: PortalURL = PortalURL(page: "help")

    package static let progress: Pattern<String> = Pattern("progress") { $0 }
}
