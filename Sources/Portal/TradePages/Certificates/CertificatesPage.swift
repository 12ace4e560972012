import Client
import FormData
import HTTPTypes
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// Handles the three steps of moving certificates: the form, its review and the signature.
struct CertificatesPage: VisitorPage {
    let visit: Visit

    func page(_ form: FormState = FormState()) async throws -> PortalAnswer {
        let model = try await CertificatesModel(trading, form.values)
        let view: CertificatesView = CertificatesView(
            model: model, mayTrade: isTrader, form: form,
            showsRegistries: visitor.networkUsesRegistries)
        return .page(view.page)
    }

    /// - Parameter hasChanged: whether the user has confirmed other consequences.
    func review(_ values: FormValues, hasChanged: Bool = false) async throws -> PortalAnswer {
        guard isTrader else { return try await page() }
        do {
            let review = try await CertificateForm.preview(values, trading)
            return CertificateReviewView(
                model: review, holder: visitor.accountName, values: values, hasChanged: hasChanged
            ).answer
        } catch let invalid as InvalidRequest {
            let form = CertificateForm.names.state(values, invalid)
            // Only a sale's form and the forms for registry certificates name ranges.
            return values.filled("drecs") == nil || values.filled("sale") != nil
                ? try await page(form)
                : try await RegistryCertificatesPage(visit: visit).page(form)
        }
    }

    /// Signs a reviewed form once, however often it is sent.
    func sign(_ values: FormValues) async throws -> PortalAnswer {
        guard [UInt8](hex: values["number"])?.count == 16, let form = CertificateForm(values) else {
            return try await page()
        }
        let work: StoredWork = .init(
            form.work, CertificateForm.names.text(in: values),
            seen: values.filled(ConfirmationPage.previewName))
        do {
            let done: FinishedOperation<Void> = try await work.trade(
                as: operation(work, values, roles: .trading), by: signer, channel: .web)
            let first: PortalURL = .receipt(try done.firstReceipt().index)
            let count: Int = done.receipts.count
            return .redirect(count > 1 ? first.with("of", "\(count)") : first)
        } catch let other as KeyOfOtherRequest {
            guard let entry = other.entry else { throw other }
            return .redirect(.receipt(entry).with("before", "yes"))
        } catch is ChangedConsequences {
            var request: FormValues = values
            request.set([], as: "drecs")
            // This form's own URL takes no GET.
            return visit.reloadable(try await review(request, hasChanged: true), at: .certificates)
        } catch let invalid as InvalidRequest {
            return try await page(CertificateForm.names.state(values, invalid))
        }
    }
}
