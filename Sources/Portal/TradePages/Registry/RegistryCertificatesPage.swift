import Client
import FormData
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Workflows

/// Handles an owner's requests to a registry.
struct RegistryCertificatesPage: VisitorPage {
    private static let names = FieldNames([.ranges: "range", .programme: "programme"])

    let visit: Visit

    func page(_ form: FormState) async throws -> PortalAnswer {
        let model = try await RegistryCertificatesModel(trading, form.values)
        var view: RegistryCertificatesView = .init(model: model, mayTrade: isTrader, form: form)
        // A user who has chosen a series wants its due MWh first.
        if form.values.filled("due") == nil {
            view.steps = try await RegistryStepsView(business, form).html
        }
        view.generates = visitor.generates
        return .page(view.page)
    }

    func change(_ form: FileForm) async throws -> PortalAnswer {
        guard form.values.filled("do") != nil else { return try await request(form.values) }
        return try await perform(form, at: .registryCertificates, again: page)
    }

    func files(of id: String, _ values: FormValues) async throws -> PortalAnswer {
        do {
            return .file(
                try await business.registry.files(of: id) { values.filled($0.rawValue) },
                name: "registry-request.zip")
        } catch let invalid as InvalidRequest {
            return try await refused(page(FormState(notice: .notice(HTML(invalid.phrase), .bad))))
        } catch ClientFailure.refused(let reason) {
            return try await refused(page(FormState(notice: .notice(HTML(reason.phrase), .bad))))
        }
    }

    private func request(_ values: FormValues) async throws -> PortalAnswer {
        let result = try await submit(values) {
            let request = try RegistryRequest(parsing: Self.names.text(in: values))
            try await record(values, .trading) { try await trading.action(for: request) }
            let warning: HTML? = try await trading.mixingWarning(about: [request.range]).map {
                HTML($0)
            }
            return .sentences([tr("Your request is recorded."), warning ?? .empty])
        }
        return try await page(result)
    }
}
