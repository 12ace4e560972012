package import Client
package import FormData
package import Ledger
import Localization
package import Markup
package import PortalCore
import Primitives

/// A form's number is the key of its operation, so it happens once however often it is sent.
extension VisitorPage {
    /// The request of a form, for `Signer.run` and for workflows that take one.
    ///
    /// - Parameters:
    ///   - name: tells apart the operations of a form that has several.
    ///   - roles: the work needs one of them.
    package func operation(_ name: String, _ values: FormValues, roles: KeyRoles)
        -> OperationRequest
    {
        guard let number = values.formNumber else { return OperationRequest(name, roles: roles) }
        return context.outbox.request(
            name, key: "form \(number.hex) \(name)", input: values.terms, roles: roles,
            from: visitor.own, journal: JournalKey(number: number))
    }

    /// The same for work that the portal finishes by itself if it is interrupted.
    package func operation(_ work: StoredWork, _ values: FormValues, roles: KeyRoles)
        -> OperationRequest
    {
        guard let number = values.formNumber else {
            return OperationRequest(work.name, roles: roles)
        }
        return context.outbox.request(
            work, key: "form \(number.hex) \(work.name)", roles: roles, from: visitor.own,
            journal: JournalKey(number: number, isMove: work.isMove))
    }

    /// A request that a stored record names, such as an application, whichever form leads to it.
    package func operation(_ name: String, key: String, roles: KeyRoles) -> OperationRequest {
        context.outbox.request(name, key: key, roles: roles, from: visitor.own)
    }

    /// Runs a form's work that is no plan, such as an import, once.
    ///
    /// - Returns: the notice for the page.
    package func once(_ values: FormValues, _ make: () async throws -> HTML) async throws -> HTML {
        var notice: HTML = .doneBefore
        let request: OperationRequest = operation("import", values, roles: .all)
        _ = try await context.outbox.once(request, by: signer) {
            notice = try await make()
            return nil
        }
        return notice
    }
}

extension FormValues {
    fileprivate var formNumber: [UInt8]? {
        [UInt8](hex: self["number"]).flatMap { $0.count == 16 ? $0 : nil }
    }

    /// The fields that make it this request and no other.
    fileprivate var terms: [UInt8] {
        let left: [String] = [
            "number", "for", "sure", "password", ConfirmationPage.previewName, KeptFiles.name,
        ]
        let fields: [CanonicalJSON] = filled.filter { !left.contains($0.name) }.map {
            [.string($0.name), .string($0.value)]
        }
        return CanonicalJSON.array(fields).canonicalBytes
    }
}

extension Phrase {
    static var formUsed: Phrase {
        Phrase("This form was sent before with other values. These were not recorded.")
    }
}

extension HTML {
    /// The field that identifies one rendering of a form.
    package static var formNumber: HTML { HTML.hidden("number", Seal.random(16).hex) }

    /// The notice for a repeated form whose result cannot be shown again.
    package static var doneBefore: HTML { .done(tr("That was already done and was not repeated.")) }

    /// Keeps the number, so that going back and confirming twice counts once.
    static func formNumber(in values: FormValues) -> HTML {
        values.filled("number").map { HTML.hidden("number", $0) } ?? formNumber
    }
}
