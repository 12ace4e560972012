import Client
import FormData
import HTTPTypes
package import PortalAutomation
import PortalCore
package import PortalKit
import Primitives
import Wire
import Workflows

/// The routes of certificates, the market, sales, cases, reservations and reports.
package struct TradeRoutes: Sendable {
    private let claims: ClaimService

    package init(claims: ClaimService) { self.claims = claims }

    package func add(to router: PageRouter) {
        addCertificates(to: router)
        addRegistry(to: router)
        addReservations(to: router)
        addMarket(to: router)
        addSales(to: router)
        addCases(to: router)
        addInspections(to: router)
        addReports(to: router)
    }

    private func addCertificates(to router: PageRouter) {
        router.get(.certificates) { try await CertificatesPage(visit: $0).page($0.form) }
        router.get(.certificateReview) { try await CertificatesPage(visit: $0).review($0.values) }
        router.post(.signCertificates) { try await CertificatesPage(visit: $0).sign($0.values) }
        router.get(.orders) { try await OrdersPage(visit: $0).page($0.form) }
        router.get(.orderReview) { try await OrdersPage(visit: $0).review($0.values) }
        router.post(.orders) { try await OrdersPage(visit: $0).change($0.values) }
        router.get(.statements) { try await StatementsPage(visit: $0).page($0.form) }
        router.get(.statementSheet) { try await StatementsPage(visit: $0).sheet($0.values) }
        router.get(.receipt.route) {
            try await ReceiptPages(visit: $0).receipt(
                $0.id, wasRepeated: $0.values["before"] == "yes", transactions: $0.values["of"])
        }
        router.get(.pendingTransaction.route) { try await ReceiptPages(visit: $0).sent($0.id) }
    }

    private func addRegistry(to router: PageRouter) {
        router.get(.registryCertificates) {
            try await RegistryCertificatesPage(visit: $0).page($0.form)
        }
        router.postFiles(.registryCertificates) {
            try await RegistryCertificatesPage(visit: $0).change($1)
        }
        router.get(.registryFiles.route) {
            try await RegistryCertificatesPage(visit: $0).files(of: $0.id, $0.values)
        }
        router.get(.facilities) { try await FacilitiesPage(visit: $0).page($0.form) }
        router.postFiles(.facilities) { try await FacilitiesPage(visit: $0).change($1) }
        router.get(.registry) { try await RegistrarPage(visit: $0).page($0.form) }
        router.get(.registryRequest.route) { try await RegistrarPage(visit: $0).page(of: $0.id) }
        router.loggedIn(.post, .registryRequest.route) { request, visit in
            visit.reloadable(
                try await RegistrarPage(visit: visit).receive(visit.id, request), at: request.page)
        }
    }

    private func addReservations(to router: PageRouter) {
        router.get(.reservations) { try await ReservationsPage(visit: $0).page($0.form) }
        router.get(.reservationReview) { try await ReservationsPage(visit: $0).review($0.values) }
        router.post(.reservations) { try await ReservationsPage(visit: $0).reserve($0.values) }
        router.get(.reservation.route) { try await ReservationPage(visit: $0).page($0.id, $0.form) }
        router.post(.reservation.route) {
            try await ReservationPage(visit: $0).change($0.id, $0.values)
        }
    }

    private func addMarket(to router: PageRouter) {
        router.get(.market) { try await MarketPage(visit: $0).page($0.form) }
        router.post(.market) { try await MarketPage(visit: $0).change($0.values) }
        router.get(.offer.route) { try await OfferPage(visit: $0).page($0.id, $0.form) }
        router.post(.offer.route) { try await OfferPage(visit: $0).change($0.id, $0.values) }
        router.get(.sell) { try await ProjectsPage(visit: $0).sell() }
        router.get(.projects) { try await ProjectsPage(visit: $0).list($0.form) }
        router.get(.project.route) { try await ProjectsPage(visit: $0).editor($0.id, $0.form) }
        router.postFiles(.project.route) { try await ProjectsPage(visit: $0).change($0.id, $1) }
        router.get(.basket) { try await BasketPage(visit: $0).page($0.form) }
        router.post(.basket) { try await BasketPage(visit: $0).change($0.values) }
    }

    private func addSales(to router: PageRouter) {
        router.get(.sales) { try await SalesPage(visit: $0).list($0.form) }
        router.postFiles(.sales) { try await SalesPage(visit: $0).request($1) }
        router.get(.sale.route) { try await SalesPage(visit: $0).page($0.number, $0.form) }
        router.postFiles(.sale.route) { try await SalesPage(visit: $0).change($0.number, $1) }
        router.get(.invoice.route) { try await SalesPage(visit: $0).invoice($0.number, $0.form) }
        router.postFiles(.invoice.route) {
            try await SalesPage(visit: $0).change(invoice: $0.number, $1)
        }
        router.get(.earnings) {
            try await SalesPage(visit: $0).earnings(format: $0.values["format"])
        }
        router.get(.attachment.route) {
            let file: DocumentFile = try await SalesPage(visit: $0).business.file(
                Digest(hex: $0.values["file"]), of: $0.number)
            return .file(file.bytes, name: file.safeName)
        }
    }

    private func addCases(to router: PageRouter) {
        let threads: [ProtoDocumentKind: PortalURL] = [
            .case: .caseThread.route, .evidence: .paper.route,
        ]
        for (kind, thread) in threads {
            router.get(.documents(kind)) { try await CasesPage(visit: $0).list(kind, $0.form) }
            router.postFiles(.documents(kind)) { try await CasesPage(visit: $0).change(kind, $1) }
            router.get(thread) { try await CasesPage(visit: $0).page($0.number, $0.form) }
            router.postFiles(thread) { try await CasesPage(visit: $0).change(kind, $0.number, $1) }
        }
        router.get(.recalls) { try await RecallPage(visit: $0, claims: claims).list($0.form) }
        router.postFiles(.recalls) { try await RecallPage(visit: $0, claims: claims).open($1) }
        router.get(.recall.route) {
            try await RecallPage(visit: $0, claims: claims).page($0.number, $0.form)
        }
        router.postFiles(.recall.route) {
            try await RecallPage(visit: $0, claims: claims).change($0.number, $1)
        }
        let reports: ReportPage = ReportPage(pages: router.gate.pages)
        router.open(.get, .abuseReport) { query, _ in reports.page(FormState(values: query)) }
        router.open(.post, .abuseReport) { form, _ in try await reports.receive(form) }
    }

    private func addInspections(to router: PageRouter) {
        router.get(.inspections) { try await InspectionsPage(visit: $0).list($0.form) }
        router.postFiles(.inspections) { try await InspectionsPage(visit: $0).draw($1) }
        router.get(.inspection.route) {
            try await InspectionsPage(visit: $0).page($0.number, $0.form)
        }
        router.postFiles(.inspection.route) {
            try await InspectionsPage(visit: $0).change($0.number, $1)
        }
    }

    private func addReports(to router: PageRouter) {
        router.get(.reports) { try await ClaimsPage(visit: $0, service: claims).list($0.form) }
        router.postFiles(.reports) { try await ClaimsPage(visit: $0, service: claims).change($1) }
        router.get(.report.route) {
            try await ClaimsPage(visit: $0, service: claims).page($0.id, $0.form)
        }
        router.postFiles(.report.route) {
            try await ClaimsPage(visit: $0, service: claims).change($1)
        }
    }
}
