import Client
import FormData
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// The forms of a reservation's owners and of its buyer.
extension ReservationView {
    var ownersForms: HTML {
        guard model.sale == nil else { return .empty }
        let open = model.devices.items.filter { !$0.given }
        let isComplete = model.devices.isComplete
        guard value.takesAnswers(at: model.now), !open.isEmpty || !isComplete else { return .empty }
        // An empty field means all devices, including those on other pages.
        func text(_ devices: [V1.ReservedDevice]) -> String {
            isComplete ? DeviceRanges(devices.map(\.device)).text : ""
        }
        let free = open.filter(\.canBeCommitted)
        let give = devicesForm("give", tr("Commit devices"), tr("Devices to commit"), text(free))
        let decline = devicesForm(
            "decline", tr("Decline them"), tr("Devices to decline"), text(open))
        return .card(
            tr("Your answer"),
            (free.isEmpty && isComplete ? .empty : give)
                + .folded(tr("Decline"), isOpen: form.values["do"] == "decline", decline))
    }

    var buyersForms: HTML {
        guard !value.isMet, !value.isOver(at: model.now), model.now < reservation.end else {
            return .empty
        }
        func folded(_ name: String, _ title: HTML, _ label: HTML) -> HTML {
            .folded(title, isOpen: form.values["do"] == name, devicesForm(name, title, label))
        }
        let end: HTML = """
            <p>\(tr("Energy generated so far is still delivered, but nothing after that."))</p>
            \(HTML.button(tr("End it now"), reservation.path, ["do": "end"], isGrave: true))
            """
        let parts: [HTML] = [
            reservation.allOrNone ? .empty : folded("add", tr("Add devices"), tr("More devices")),
            folded("release", tr("Release devices"), tr("Devices that you no longer want")),
            .folded(tr("End the reservation"), end),
        ]
        return .card(tr("Change the reservation"), "\(parts)")
    }

    private func devicesForm(_ name: String, _ button: HTML, _ label: HTML, _ devices: String = "")
        -> HTML
    {
        let allowsAll = !model.isBuyer && devices.isEmpty
        var hint = tr("By their numbers, such as D5..9, D12.")
        if allowsAll { hint += " " + tr("Leave it empty for all that are not committed yet.") }
        let field = HTML.FormField(
            "devices", label, value: devices, hint: hint, isRequired: !allowsAll)
        return .form(
            reservation.path, button, isPrimary: name == "give",
            .hidden("do", name) + form.only(if: form.values["do"] == name).html([field], of: name))
    }

    /// Asks an owner to confirm. The form names the devices, since the buyer could add more.
    ///
    /// - Parameter names: the owner's names of the first devices.
    static func confirmation(
        giving devices: DeviceRanges, named names: [String], to reservation: V1.Reservation,
        of buyer: V1.Account
    ) -> PortalAnswer {
        let period = reservation.period
        let target = reservation.targetKilowattHours
        let rest = Int(clamping: devices.count) - names.count
        let more = Phrase("{count} other", plural: "{count} others", count: rest)
        let named = names.map { HTML(user: $0) } + (rest > 0 ? [HTML(more)] : [])
        let sentences: [HTML] = [
            tr(
                "The energy of <b>{count} device</b> from {start} to {end} goes to {buyer}.",
                plural:
                    "The energy of <b>{count} devices</b> from {start} to {end} goes to {buyer}.",
                count: devices.count,
                [
                    "start": period.firstDay, "end": period.lastDay,
                    "buyer": HTML.party(buyer.id, buyer.legalName),
                ]),
            tr("Devices: {names}.", ["names": named.joined(by: ", ")]),
            target == 0
                ? tr("The buyer gets all of it.")
                : tr("The buyer gets at most {amount} kWh.", ["amount": target]),
            tr("This is permanent and cannot be undone."), HTML(ProtoReserve.certifiedEnergyStays),
            .reservationHasNoPrice,
        ]
        var values = FormValues()
        values.add("give", as: "do")
        values.add(devices.text, as: "devices")
        return ConfirmationPage.page(
            sentences.joined(by: " "), values, to: reservation.path, tr("Yes, commit them"),
            place: .reservations, back: reservation.path)
    }
}
