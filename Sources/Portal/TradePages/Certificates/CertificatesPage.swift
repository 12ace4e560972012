import Client
import FormData
import HTTPTypes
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

    func review(_ values: FormValues) async throws -> PortalAnswer {
        guard isTrader else { return try await page() }
        do {
            let review = try await CertificateForm.preview(values, trading)
            return CertificateReviewView(model: review, holder: visitor.accountName, values: values)
                .answer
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
        guard let number = [UInt8](hex: values["number"]), number.count == 16 else {
            return try await page()
        }
        // A user who goes back to the review sees other certificates under the same form number.
        let fields: [String] = (["deed"] + CertificateForm.names.all.sorted()).map { values[$0] }
        let input: String = values.filled("drecs") ?? fields.joined(separator: "\n")
        let operation: Outbox.Operation = Outbox.Operation(
            number: number, request: String(Digest.sha256(Array(input.utf8)).hex.prefix(16)))
        var actions: [AnyAction] = []
        func submit() async throws -> ReceiptResult {
            actions = try await CertificateForm.request(values).actions(trading)
            return ReceiptResult(entry: try await signed(actions[0]).index)
        }
        do {
            switch try await context.outbox.once(
                operation, recovered: { ReceiptResult(entry: $0) }, work: submit)
            {
            case .done(let receipt), .doneBefore(let receipt, isSameInput: true):
                let entries: [LogIndex] = try await context.outbox.finishMove(
                    CertificateForm.request(values), planned: actions, after: receipt.entry,
                    of: operation, by: signer, channel: .web)
                let first: PortalURL = .receipt(receipt.entry)
                return .redirect(entries.count > 1 ? first.with("of", "\(entries.count)") : first)
            case .doneBefore(let receipt, isSameInput: false):
                return .redirect(.receipt(receipt.entry).with("before", "yes"))
            case .running: return .page(ReceiptView.inProgress.page)
            }
        } catch let invalid as InvalidRequest {
            return try await page(CertificateForm.names.state(values, invalid))
        } catch let interruption as MoveInterrupted {
            return .page(ReceiptView.interrupted(interruption).page)
        } catch let failure as ClientFailure {
            let request: any MoveRequest = try CertificateForm.request(values)
            guard let interruption = await MoveInterrupted(pending: failure, of: request, trading)
            else { throw failure }
            return .page(ReceiptView.interrupted(interruption).page)
        }
    }
}
