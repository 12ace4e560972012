import FormData
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives

/// The part of a device's page that erases its private data.
struct DeviceErasureView {
    let device: DeviceID

    private var path: PortalURL { .device(device) }

    var section: HTML {
        .card(
            tr("Private data"),
            .paragraph(
                tr(
                    """
                    Members store a device’s name, address and exact position outside the ledger, \
                    until its owner erases them.
                    """
                ))
                + .button(tr("Erase private data"), path, ["do": "erase"], isGrave: true))
    }

    /// - Parameter traces: the ways in which strangers can still find the device.
    func question(_ values: FormValues, traces: [Phrase]) -> PortalAnswer {
        let effect: HTML = tr(
            """
            The name, address and exact position of {device} are erased at all members, \
            permanently. So are this account’s stored uploads and refused rows, which may \
            mention them. The device’s public record, readings and certificates stay.
            """,
            ["device": device.description])
        return ConfirmationPage.page(
            .sentences([effect] + traces.map { "\($0)" }), values, to: path,
            tr("Yes, erase the data"), place: .devices, back: path,
            title: Phrase("Erase private data?"), isGrave: true)
    }

    static func notice(isComplete: Bool) -> HTML {
        .done(
            isComplete
                ? tr("The private data is erased.")
                : tr(
                    """
                    The private data is erased. A file that is being recorded is deleted \
                    afterwards.
                    """
                ))
    }
}
