import Client
import Primitives
import Wire

/// Devices and readings.
extension PortalURL {
    static let overview: PortalURL = PortalURL(page: "")
    static let generationFile: PortalURL = PortalURL(page: "generation.csv")
    static let search: PortalURL = PortalURL(page: "search")
    static let clients: PortalURL = PortalURL(page: "clients")
    static let devices: PortalURL = PortalURL(page: "devices")
    static let deviceTemplate: PortalURL = PortalURL(page: "devices/template.xlsx")
    static let closeDevices: PortalURL = PortalURL(page: "devices/close")
    static let readings: PortalURL = PortalURL(page: "readings")
    static let upload: PortalURL = PortalURL(page: "upload")
    static let jobs: PortalURL = PortalURL(page: "jobs")
    static let sources: PortalURL = PortalURL(page: "sources")
    static let reviews: PortalURL = PortalURL(page: "reviews")
    static let attestations: PortalURL = PortalURL(page: "attestations")

    static let device: Pattern<DeviceID> = Pattern("devices") { "\($0)" }
    static let job: Pattern<Int64> = Pattern("jobs") { "\($0)" }
    static let source: Pattern<Int64> = Pattern("sources") { "\($0)" }
    static let sourceFindings: Pattern<Int64> = Pattern("sources", suffix: "/findings") { "\($0)" }
    static let sourceLinks: Pattern<Int64> = Pattern("sources", suffix: "/link") { "\($0)" }
    static let sourceReview: Pattern<Int64> = Pattern("sources", suffix: "/review") { "\($0)" }
    static let review: Pattern<LogIndex> = Pattern("reviews") { $0.urlText }
    static let attestation: Pattern<LogIndex> = Pattern("attestations") { $0.urlText }
    static let application: Pattern<Int64> = Pattern("applications") { "\($0)" }

    /// - Parameter list: the name of the CSV file, without its extension.
    static func jobRows(_ list: String) -> Pattern<Int64> {
        Pattern("jobs", suffix: "/\(list).csv") { "\($0)" }
    }
}

/// Certificates and sales.
extension PortalURL {
    static let certificates: PortalURL = PortalURL(page: "certificates")
    static let certificateReview: PortalURL = PortalURL(page: "certificates/review")
    static let signCertificates: PortalURL = PortalURL(page: "certificates/sign")
    static let orders: PortalURL = PortalURL(page: "orders")
    static let orderReview: PortalURL = PortalURL(page: "orders/review")
    static let statements: PortalURL = PortalURL(page: "statements")
    static let statementSheet: PortalURL = PortalURL(page: "statements/sheet")
    static let market: PortalURL = PortalURL(page: "market")
    static let registryCertificates: PortalURL = PortalURL(page: "official")
    static let registry: PortalURL = PortalURL(page: "registry")
    static let reservations: PortalURL = PortalURL(page: "reservations")
    static let reservationReview: PortalURL = PortalURL(page: "reservations/review")
    static let sell: PortalURL = PortalURL(page: "sell")
    static let projects: PortalURL = PortalURL(page: "projects")
    static let basket: PortalURL = PortalURL(page: "basket")
    static let sales: PortalURL = PortalURL(page: "sales")
    static let earnings: PortalURL = PortalURL(page: "earnings")
    static let cases: PortalURL = PortalURL(page: "cases")
    static let papers: PortalURL = PortalURL(page: "papers")
    static let reports: PortalURL = PortalURL(page: "reports")
    static let abuseReport: PortalURL = PortalURL(page: "report")

    static let receipt: Pattern<LogIndex> = Pattern("receipts") { $0.urlText }
    static let pendingTransaction: Pattern<String> = Pattern("sent") { "\($0)" }
    static let offer: Pattern<LogIndex> = Pattern("market") { $0.urlText }
    static let registryRequest: Pattern<String> = Pattern("registry") { "\($0)" }
    static let reservation: Pattern<LogIndex> = Pattern("reservations") { $0.urlText }
    static let sale: Pattern<LogIndex> = Pattern("sales") { $0.urlText }
    static let invoice: Pattern<LogIndex> = Pattern("invoices") { $0.urlText }
    static let attachment: Pattern<LogIndex> = Pattern("attachments") { $0.urlText }
    static let caseThread: Pattern<LogIndex> = Pattern("cases") { $0.urlText }
    static let paper: Pattern<LogIndex> = Pattern("papers") { $0.urlText }
    static let report: Pattern<String> = Pattern("reports") { "\($0)" }
    /// Nil for a new page.
    static let project: Pattern<LogIndex?> = Pattern("projects") { $0?.urlText ?? "new" }

    /// The market's form for an offer. The name of a range needs no escaping.
    static func sellOffer(range name: String) -> PortalURL {
        PortalURL(known: "\(market)?range=\(name)").at("sell")
    }

    static func documents(_ kind: ProtoDocumentKind) -> PortalURL {
        switch kind {
        case .page: .projects
        case .evidence: .papers
        case .request, .message: .sales
        case .case, .unspecified, .UNRECOGNIZED: .cases
        }
    }

    static func document(_ kind: ProtoDocumentKind, _ number: LogIndex) -> PortalURL {
        switch kind {
        case .page: .project(number)
        case .evidence: .paper(number)
        case .request, .message: .sale(number)
        case .case, .unspecified, .UNRECOGNIZED: .caseThread(number)
        }
    }
}

/// Logins and accounts.
extension PortalURL {
    static let login: PortalURL = PortalURL(page: "login")
    static let loginCode: PortalURL = PortalURL(page: "code")
    static let logOut: PortalURL = PortalURL(page: "leave")
    static let join: PortalURL = PortalURL(page: "join")
    static let register: PortalURL = PortalURL(page: "register")
    static let move: PortalURL = PortalURL(page: "move")
    static let moveRequest: PortalURL = PortalURL(page: "request.json")
    static let recover: PortalURL = PortalURL(page: "recover")
    static let recoverySheet: PortalURL = PortalURL(page: "sheet")
    static let newSheet: PortalURL = PortalURL(page: "new-sheet")
    static let switchAccount: PortalURL = PortalURL(page: "act")
    static let settings: PortalURL = PortalURL(page: "you")
    static let people: PortalURL = PortalURL(page: "people")
    static let keys: PortalURL = PortalURL(page: "keys")
    static let activity: PortalURL = PortalURL(page: "activity")
    static let network: PortalURL = PortalURL(page: "network")
    static let notifications: PortalURL = PortalURL(page: "notifications")
    static let email: PortalURL = PortalURL(page: "email")
    static let emailConfirmation: PortalURL = PortalURL(page: "email/confirm")
    static let webhooks: PortalURL = PortalURL(page: "webhooks")
    static let help: PortalURL = PortalURL(page: "help")
}
