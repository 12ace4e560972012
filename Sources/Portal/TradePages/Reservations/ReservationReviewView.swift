import Client
import FormData
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalAutomation
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// Shows the devices and terms of a new reservation.
struct ReservationReviewView {
    let request: ReservationRequest
    let preview: ReservationPreview
    let issuance: ReservationForm.Issuance?
    let values: FormValues

    var answer: PortalAnswer {
        let summary = tr(
            "You ask for the energy of <b>{count} device</b>.",
            plural: "You ask for the energy of <b>{count} devices</b>.",
            count: preview.devices.count)
        let shortfall: HTML =
            preview.expectedKilowattHours ?? .max < request.kilowattHours
            ? .notice(
                tr(
                    "That is less than you want. Ask for more devices or more time."
                ), .waiting) : .empty
        let names = ReservationForm.names.all
        return ConfirmationPage.review(
            "<p class=\"lead\">\(summary)</p>\(facts)\(shortfall)\(remarks)", values,
            sending: names.map { .hidden($0, values[$0]) }, to: .reservations,
            tr("Yes, ask the owners"),
            place: .reservations, back: values.address(.reservations, names))
    }

    private var facts: HTML {
        var criteria = DeviceCriteria()
        if case .matching(let given) = request.devices { criteria = given }
        let facts: [(HTML, HTML?)] = [
            (tr("Target"), .target(request.kilowattHours)),
            (
                tr("Expected generation"),
                preview.expectedKilowattHours.map { tr("About {amount} kWh", ["amount": $0]) }
            ),
            (tr("Period"), request.period.html),
            (tr("Country"), criteria.country.map { HTML(value: $0.phraseValue) }),
            (tr("Device type"), criteria.kind.map { HTML($0.phrase) }),
            (tr("Off-taker"), criteria.offTaker.map { HTML($0.phrase) }),
            (tr("Owners"), preview.found.map { "\(grouped: $0.owners)" }),
            (tr("Devices"), devices),
            (
                tr("Registry requests"),
                issuance.map { "\($0.frequency.schedule) (\(user: $0.programme.code))" }
            ),
        ]
        return .facts(facts.map { ($0, $1 ?? .empty) })
    }

    private var devices: HTML {
        guard case .matching = request.devices else { return HTML(preview.devices.text) }
        let search: PortalURL = values.address(
            PortalURL(publicPage: "/find"), ReservationRequest.searchFields.keys.sorted())
        return .link(search, tr("See the search"))
    }

    private var remarks: [HTML] {
        var remarks: [HTML] = []
        if preview.found?.recordedKilowattHours ?? 0 > 0 {
            remarks.append(tr("Time that already has readings is not counted."))
        }
        if let promised = preview.found?.promised, promised > 0 {
            remarks.append(
                tr(
                    "{count} more device matches, but is promised to others.",
                    plural: "{count} more devices match, but are promised to others.",
                    count: promised))
        }
        remarks += [HTML(Phrase(sentences: preview.terms.conditions)), .reservationHasNoPrice]
        if issuance != nil {
            remarks.append(tr("Requested certificates are locked until the registry answers."))
        }
        return remarks.map { HTML.paragraph($0) }
    }
}
