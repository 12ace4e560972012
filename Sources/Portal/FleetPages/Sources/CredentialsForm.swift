import Connectors
import FormData
import Foundation
import Localization
import Markup
import PortalCore
import PortalImports
import PortalKit

/// The region and credentials for a vendor. A secret is never sent back to the browser.
struct CredentialsForm {
    private static let lengthLimit: Int = 2_000

    let connector: Connector
    var form: FormState

    static func steps(_ current: Int) -> HTML {
        .steps([tr("Connect"), tr("Link sites"), tr("Check and confirm")], current: current)
    }

    var page: PortalPage {
        let name: HTML.FormField = .init(
            "name", tr("Name"), value: connector.title, hint: tr("It appears in notifications."))
        let advice: [HTML] = [
            connector.help.map { HTML(Phrase(described: $0)) } ?? .empty,
            tr(
                """
                Use a read-only login: some logins can control inverters. The credentials are \
                stored encrypted and never shown, but this portal’s operator could decrypt them.
                """), connector.isTried ? .empty : Connector.untriedNote,
        ]
        let main: HTML = .card(
            connector.label, note: tr("Nothing is recorded until you confirm."),
            .form(
                .sources, tr("Connect"),
                .hidden("vendor", connector.name) + form.html([name]) + fields(host: "")))
        return PortalPage(
            Phrase("Connect a vendor’s cloud"), menu: .sources, actions: Self.steps(0),
            hasProblems: form.hasProblems,
            body: .split(
                main,
                aside: .card(
                    tr("Credentials"),
                    advice.filter { !$0.isEmpty }.map { .paragraph($0) }.joined(by: .empty))))
    }

    func fields(host: String) -> HTML {
        var region: HTML.FormField = .init(
            "region", tr("Region"), .choice(connector.regions.map { ($0.name, $0.name) }),
            value: connector.regions.first { $0.host == host }?.name ?? "")
        var asked: [HTML.FormField] = connector.fields.map { field in
            let name: String = Self.name(of: field)
            let input: HTML.FormField.Control = .input(field.isSecret ? "password" : "text")
            return .init(
                name, HTML(Phrase(described: field.label)),
                field.choices.isEmpty ? input : .choice(field.choices.map { ($0, $0) }),
                value: field.isSecret ? "" : form.values[name],
                hint: field.isOptional ? tr("Optional.") : .empty, problem: form.problems[name],
                isRequired: !field.isOptional, completion: field.isSecret ? "new-password" : "off")
        }
        region.hasUserChoices = true
        for index in asked.indices { asked[index].hasUserChoices = true }
        let batteries: HTML =
            form.problems[BatteryQuestion.name] == nil
            ? .empty : form.html([BatteryQuestion.field(isInbox: false)])
        return form.html([region]) + .fields(asked) + batteries
    }

    /// Seals the answers, or notes their problems.
    mutating func read(into connection: inout Connection, _ portalKey: [UInt8]) throws {
        let values: FormValues = form.values
        let missing: Phrase = Phrase("Fill in this field.")
        var answers: [String: String] = [:]
        for field in connector.fields {
            let name: String = Self.name(of: field)
            // Pasted tokens often have blanks around them.
            let text: String = values.exact(name).trimmingCharacters(in: .whitespacesAndNewlines)
            answers[field.name] = text
            values.checkLengths([name: Self.lengthLimit], &form.problems)
            if text.isEmpty
                ? !field.isOptional : !field.choices.isEmpty && !field.choices.contains(text)
            {
                form.problems[name] = missing.localized
            }
        }
        guard let region = connector.regions.first(where: { $0.name == values["region"] }) else {
            form.problems["region"] = missing.localized
            return
        }
        connection.host = region.host
        try connection.seal(Connection.Secrets(answers: answers), portalKey)
    }

    /// ``KeptForm`` does not carry a field through the login if its name starts with "password".
    private static func name(of field: Connector.Field) -> String {
        (field.isSecret ? "password-" : "ask-") + field.name
    }
}
