import FormData
import LedgerSchema
import Markup
import PortalKit
import Workflows

/// Handles an owner's requests to a registry.
struct RegistryCertificatesPage: VisitorPage {
    private static let names = FieldNames([.ranges: "range", .programme: "programme"])

    let visit: Visit

    func page(_ form: FormState) async throws -> PortalAnswer {
        let model = try await RegistryCertificatesModel(trading, form.values)
        return .page(RegistryCertificatesView(model: model, mayTrade: isTrader, form: form).page)
    }

    func request(_ values: FormValues) async throws -> PortalAnswer {
        let result = try await submit(values) {
            let request = try RegistryRequest(parsing: Self.names.text(in: values))
            try await signed(trading.action(for: request))
            return tr("Your request is recorded.")
        }
        return try await page(result)
    }
}
