import FormData
import Intake
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire

/// Shows a device as the ledger would record it, since some of its details never change.
struct DeviceRegistrationView {
    /// The value of the field `do` that returns to the filled form.
    static let editName: String = "edit"

    let row: DeviceRow
    let values: FormValues

    var page: PortalPage {
        let fields: HTML = values.filled.filter { !["for", "sure", "do"].contains($0.name) }
            .map { HTML.hidden($0.name, $0.value) }.joined(by: .empty)
        let warning: HTML = tr(
            """
            Nothing is recorded yet. The name, the country and the day from which it counts can \
            never be changed.
            """)
        let confirm: HTML = .form(.devices, tr("Yes, register it"), fields + .hidden("sure", "yes"))
        // Posted, so that the device's name and position stay out of the URL.
        let back: HTML = .form(
            .devices, tr("No, change it"), isPrimary: false, fields + .hidden("do", Self.editName))
        return PortalPage(
            ConfirmationPage.title, menu: .devices,
            body: """
                <section class="narrow"><p class="lead">\(warning)</p>
                \(HTML.amounts(facts))<div class="buttons">\(confirm)\(back)</div></section>

                """)
    }

    private var facts: [(name: HTML, value: HTML)] {
        let details: ProtoDeviceDetails = row.details
        var facts: [(name: HTML, value: HTML)] = [
            (tr("Device name"), HTML(user: row.externalID.text)),
            (tr("Country"), HTML(value: PhraseValue.country(details.country))),
            (tr("Latitude"), Self.degrees(details.latitudeE2)),
            (tr("Longitude"), Self.degrees(details.longitudeE2)),
            (tr("Capacity"), "\(decimal: details.capacityWatts.thousandth) kW"),
            (
                tr("Panels’ peak power"),
                HTML(ProtoDeviceDetails.phrase(panelWatts: details.panelWatts))
            ),
            (tr("Device type"), HTML(details.kind.phrase)),
            (tr("Off-taker"), HTML(details.offTaker.phrase)),
            (tr("Grid"), HTML(details.grid.phrase)),
            (tr("Its readings come from"), HTML(details.source.phrase)),
            (tr("Commissioning date"), .date(Timestamp(details.commissioned))),
        ]
        if let serial = row.meterSerial {
            facts.append((tr("Meter’s serial number"), HTML(user: serial)))
        }
        if row.countsFrom > 0 {
            facts.append((tr("Counts from"), .date(Timestamp(row.countsFrom))))
        }
        return facts
    }

    private static func degrees(_ hundredths: Int32) -> HTML {
        "\(decimal: String(Double(hundredths) / 100))°"
    }
}
