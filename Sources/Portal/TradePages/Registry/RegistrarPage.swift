import Client
import FormData
import Hummingbird
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// Handles a registrar's records of what the registry has issued, refused, cancelled or retired.
struct RegistrarPage: VisitorPage {
    let visit: Visit

    func page(_ form: FormState) async throws -> PortalAnswer {
        guard let model = try await RegistrarModel(trading, form.values) else {
            return .page(RegistrarView.forbidden)
        }
        var form: FormState = form
        if let typed = form.values.filled(RegistrarView.cancelledName) {
            let range: DRECRange? = DRECRange(typed.filter { !$0.isWhitespace })
            if let range, try await isIssued(range) {
                return try await page(of: range.shortName, FormState(values: form.values))
            }
            form.problems[RegistrarView.cancelledName] =
                Phrase("The registry has not issued these certificates.").localized
        }
        return .page(RegistrarView(model: model, form: form).page)
    }

    private func isIssued(_ range: DRECRange) async throws -> Bool {
        guard range.eacs != nil else { return false }
        return try await client.find(.eac(range))?.verified?.certificates.first?.issued != nil
    }

    /// - Parameter id: whole certificates, such as `EAC104-2026-1..4`.
    func page(of id: String, _ form: FormState = FormState()) async throws -> PortalAnswer {
        guard let range = DRECRange(id), range.eacs != nil,
            let record = try await client.find(.eac(range)),
            let run = record.verified?.certificates.first
        else { return .page(RegistryDecisionView.notRequested) }
        let programmes = try await RegistrarModel.programmes(of: trading)
        guard programmes.contains(where: { $0.number == run.programme }) else {
            return .page(RegistrarView.forbidden)
        }
        return .page(
            RegistryDecisionView(
                range: range, parts: record.parts, isIssued: run.issued != nil, form: form,
                attached: try await attached(to: range)
            ).page)
    }

    /// The document with the registry's answer or statement, if this registrar can read one.
    private func attached(to range: DRECRange?) async throws -> OpenedDocument? {
        guard let range,
            let number = try await client.registryTasks(of: visitor.account).first(where: {
                $0.range.intersection(range) == range
            })?.document
        else { return nil }
        return try await business.documents.open([client.get(.document(number))]).first {
            !$0.files.isEmpty
        }
    }

    /// Receives a form with the registry's document.
    func receive(_ id: String, _ request: Request) async throws -> PortalAnswer {
        do {
            return try await UploadForm.receive(request, in: context.folder) { values, file in
                try FormOwner.check(values, visitor, to: .file)
                var document = try file.flatMap {
                    $0.size > 0 ? Digest.sha256(try KeyFile.readFile($0.path)) : nil
                }
                // An attached document is about the issuance or the retirement.
                if document == nil, values["do"] != RegistryDecision.Kind.cancelled.rawValue {
                    document = try await attached(to: DRECRange(values["which"]))?.files.first?.hash
                }
                return try await record(id, values, document)
            }
        } catch is MultipartReader.Problem {
            let problem = InvalidRequest([
                .document: Phrase("The upload was incomplete. The limit is 100 MB.")
            ])
            return try await page(of: id, FieldNames([:]).state(FormValues(), problem))
        }
    }

    private func record(_ id: String, _ values: FormValues, _ document: Digest?) async throws
        -> PortalAnswer
    {
        let names = RegistryDecisionView.names
        var form = FormState(values: values)
        do {
            let decision = try RegistryDecision(
                .init(rawValue: values["do"]) ?? .issued, block: values["block"],
                document: document, parsing: names.text(in: values))
            let action = try trading.action(for: decision)
            if let doubt = decision.doubt, values["acceptDay"] != "yes" {
                form.problems["acceptDay"] = doubt.localized
                return try await page(of: id, form)
            }
            var signer = signer
            signer.isConfirmed = values["accept"] == "yes"
            try await carryOut("record-registry", .attesting, values, by: signer) {
                try await trading.requireIssuedIfCancelled(decision)
                $0.add(action)
            }
            return try await page(FormState(notice: .done(tr("It is on the ledger."))))
        } catch let invalid as InvalidRequest {
            form = names.state(values, invalid)
        } catch let doubt as Unconfirmed {
            form.problems["accept"] = doubt.phrase.localized
        } catch ClientFailure.refused(let reason) {
            form.notice = .notice(HTML(reason.phrase), .bad)
        }
        return try await page(of: id, form)
    }
}
