import Client
package import FormData
import HTTPTypes
package import Ledger
package import LedgerSchema
import Localization
package import Markup
package import PortalCore
package import Primitives
import Wire
package import Workflows

extension FieldNames {
    package static let procedures: FieldNames = FieldNames(
        Dictionary(uniqueKeysWithValues: RequestField.allCases.map { ($0, $0.rawValue) }))
}

extension VisitorPage {
    package var business: Business {
        var business: Business = Business(signer, channel: .web, preparePhoto: PhotoEncoder.prepare)
        business.devicesOfPage = { [ledger = pages.node.ledger] number in
            try await ledger.page(number)?.devices.all
        }
        return business
    }

    package func require(_ roles: KeyRoles) throws {
        if visitor.roles.isDisjoint(with: roles) { throw UnreadableDocument(.forbidden) }
    }

    /// Shows a notice above a page that is loaded afresh, so that reloading shows later replies.
    package func redirect(to path: PortalURL, saying notice: HTML) -> PortalAnswer {
        .redirect(pages.answers.keep(notice: notice, at: path, for: visitor))
    }

    /// Runs the procedure that a form names, once, after a confirmation if it cannot be undone.
    ///
    /// - Parameters:
    ///   - next: the page after a success, if that is not `path`.
    ///   - problems: those that the page has found itself.
    ///   - again: shows the form with its problems.
    package func perform(
        _ form: FileForm, at path: PortalURL, problems: [String: String] = [:],
        next: (Procedure, LogIndex?) -> PortalURL? = { _, _ in nil },
        again: (FormState) async throws -> PortalAnswer
    ) async throws -> PortalAnswer {
        let values: FormValues = form.values
        guard let procedure = Procedure(rawValue: values["do"]) else { return .redirect(path) }
        try require(procedure.roles)
        let kept: [DocumentFile]? = pages.files.files(namedIn: values, for: visitor.key.publicKey)
        let files: [DocumentFile] = (kept ?? []) + form.files
        func refuse(_ state: FormState) async throws -> PortalAnswer {
            var state: FormState = state
            state.values = keeping(files.filter(procedure.accepts), in: values)
            return try await refused(again(state))
        }
        var problems: [String: String] = problems
        if kept == nil { problems["files"] = Phrase("Choose your files again.").localized }
        guard problems.isEmpty else { return try await refuse(FormState(problems: problems)) }
        let text: RequestText = { field in
            guard procedure.allFields.contains(field) else { return nil }
            return field == .confirmed ? values.filled("sure") : values.text(of: field)
        }
        if !ConfirmationPage.isConfirmed(values) {
            var effects: Phrase?
            let checked: FormState = try await check(values, .procedures) {
                effects = try await business.consequences(of: procedure, text)
                return .empty
            }
            guard checked.hasSucceeded else { return try await refuse(checked) }
            if let page = preview(procedure, effects, values, files, at: path) { return page }
        }
        do {
            var number: LogIndex?
            let seen: String? = values.filled(ConfirmationPage.previewName)
            let work: StoredWork = .init(procedure, text, files: files, seen: seen)
            let state: FormState = try await check(values, .procedures) {
                let outcome: Business.Outcome = try await work.perform(
                    as: operation(work, values, roles: procedure.roles), by: business)
                number = outcome.number
                return .done(HTML(outcome.message))
            }
            guard state.hasSucceeded else { return try await refuse(state) }
            return redirect(to: next(procedure, number) ?? path, saying: state.notice)
        } catch let new as ChangedConsequences {
            return preview(procedure, new.consequences, values, files, at: path) ?? .redirect(path)
        }
    }

    private func keeping(_ files: [DocumentFile], in values: FormValues) -> FormValues {
        var values: FormValues = values
        values.set(pages.files.keep(files, for: visitor.key.publicKey), as: KeptFiles.name)
        return values
    }

    /// Nil for a procedure that needs no confirmation.
    private func preview(
        _ procedure: Procedure, _ effects: Phrase?, _ values: FormValues, _ files: [DocumentFile],
        at path: PortalURL
    ) -> PortalAnswer? {
        guard let (question, yes) = procedure.confirmation(of: values, effects: effects) else {
            return nil
        }
        var fields: FormValues = keeping(files, in: values)
        fields.set([effects?.fingerprint ?? ""], as: ConfirmationPage.previewName)
        let harmless: [Procedure] = [.deliver, .accept, .approve, .replace, .publishInspection]
        return ConfirmationPage.page(
            question, fields, to: path, yes, place: path,
            isGrave: !harmless.contains(procedure), hasChanged: ConfirmationPage.isConfirmed(values)
        )
    }

    /// The same page with the status of a form that has problems.
    package func refused(_ answer: PortalAnswer) -> PortalAnswer {
        guard case .page(var page, _, _) = answer else { return answer }
        page.status = .unprocessableContent
        return .page(page)
    }
}

extension Procedure {
    fileprivate func accepts(_ file: DocumentFile) -> Bool {
        self == .publish
            ? DocumentFile.format(of: file.bytes) == "JPEG"
            : (try? DocumentFile.check([file])) != nil
    }

    fileprivate func confirmation(of values: FormValues, effects: Phrase?) -> (
        question: HTML, yes: HTML
    )? {
        let reason: HTML =
            values.filled("note").map { tr("Your reason: “{note}”", ["note": HTML(user: $0)]) }
            ?? .empty
        return switch self {
        case .approve: effects.map { (.sentences([HTML($0), reason]), tr("Yes, approve")) }
        case .issue: effects.map { (HTML($0), tr("Yes, issue them")) }
        case .withdrawReadings: effects.map { (HTML($0), tr("Yes, withdraw them")) }
        case .changeSponsor: effects.map { (HTML($0), tr("Yes, change the sponsor")) }
        case .publishInspection: effects.map { (HTML($0), tr("Yes, publish it")) }
        case .confirmRecall:
            effects.map { (.sentences([HTML($0), reason]), tr("Yes, recall them")) }
        case .reject:
            (
                .sentences([
                    effects.map { HTML($0) } ?? .empty,
                    tr("The energy of these devices goes on waiting."), reason,
                ]),
                tr("Yes, decline")
            )
        case .appeal:
            (
                .sentences([
                    tr("The certificates stay recalled while the initiative decides."), reason,
                ]), tr("Yes, appeal")
            )
        case .uphold:
            (
                .sentences([tr("The recall becomes final. This cannot be undone."), reason]),
                tr("Yes, uphold it")
            )
        case .dismiss:
            (
                .sentences([
                    tr("The recall ends, and its certificates can be used again."), reason,
                ]), tr("Yes, dismiss it")
            )
        case .replace:
            effects.map {
                (
                    HTML($0),
                    values.filled("settled") == nil
                        ? tr("Yes, replace them") : tr("Yes, waive them")
                )
            }
        case .deliver: (Self.deliveryQuestion(effects), tr("Yes, deliver"))
        default: saleConfirmation(of: values)
        }
    }

    private static func deliveryQuestion(_ effects: Phrase?) -> HTML {
        .sentences([effects.map { HTML($0) } ?? .empty, tr("A delivery cannot be undone.")])
    }

    private func saleConfirmation(of values: FormValues) -> (question: HTML, yes: HTML)? {
        switch self {
        // Only a forward sale is accepted without an invoice.
        case .accept where values.text(of: .invoiceNumber) == nil:
            (
                tr(
                    """
                    All energy of the committed devices goes to this buyer until the order is \
                    filled or its period ends. You cannot take them back yourself.
                    """
                ), tr("Accept the terms")
            )
        case .cancel:
            (
                tr(
                    """
                    The sale ends, and the seller keeps the certificates. No money is refunded \
                    here.
                    """
                ), tr("Yes, cancel the sale")
            )
        case .withdraw:
            (
                tr("Every member will erase its copy. This cannot be undone."),
                tr("Erase")
            )
        case .release:
            (tr("The buyer gets no further energy from these devices."), tr("Yes, release them"))
        default: nil
        }
    }
}
