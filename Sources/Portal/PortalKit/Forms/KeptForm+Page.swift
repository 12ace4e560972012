import Localization
import Markup
import PortalCore

extension KeptForm {
    /// Labels of the fields that mean the same in every form. Other fields show their names.
    private static let labels = [
        "account": Phrase("Account"), "delegate": Phrase("Account"), "name": Phrase("Name"),
        "externalId": Phrase("Name"), "program": Phrase("Name"),
        "legalName": Phrase("Company or organisation"),
        "role": Phrase("Roles"), "lent": Phrase("Roles"), "amount": Phrase("Amount"),
        "price": Phrase("Price"),
        "beneficiary": Phrase("Beneficiary"), "purpose": Phrase("Purpose"),
        "period": Phrase("Period"),
        "country": Phrase("Country"), "countryCode": Phrase("Country"),
        "location": Phrase("Country"),
        "device": Phrase("Device"), "capacity": Phrase("Capacity"), "latitude": Phrase("Latitude"),
        "longitude": Phrase("Longitude"),
        "commissioningDate": Phrase("Commissioning date"),
        "deviceDescription": Phrase("Device type"),
        "offTaker": Phrase("Off-taker"), "energy": Phrase("Energy"), "reason": Phrase("Reason"),
        "deed": Phrase("Action"), "drecs": Phrase("Certificates"),
    ]

    /// The user's input, without passwords and the fields that only identify the form.
    private var shown: [(name: HTML, value: HTML)] {
        guard path != .settings else { return [] }
        return values.filter { !["number", "for", "do"].contains($0.name) }.map { field in
            (
                KeptForm.labels[field.name].map { HTML($0) } ?? .code(field.name),
                HTML(user: field.value)
            )
        }
    }

    /// Asks whether to submit the form now.
    package var page: PortalPage {
        // The form must keep the owner that it was made for.
        let form = HTML.$everyForm.withValue(.empty) {
            HTML.form(
                path, tr("Submit it now"),
                values.map { HTML.hidden($0.name, $0.value) }.joined(by: .empty))
        }
        return PortalPage(
            Phrase("Continue where you left off"),
            body: .narrow(
                .paragraph(tr("Your input is still here. It has not been submitted yet.")),
                .facts(shown), form, .paragraph(.link(.overview, tr("No, discard it")))))
    }
}
