import Client
import FormData
import Ledger
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire

/// The forms that change an active device.
struct DeviceForms {
    /// The values of the field `do`.
    enum Form: String {
        case change, meter, attestedMeter, close, sell

        /// The field beside which the ledger's refusal appears.
        var mainField: String {
            switch self {
            case .change: "effective"
            case .meter, .attestedMeter: "meter"
            case .close: "end"
            case .sell: "buyer"
            }
        }

        func field(for reason: FailureReason) -> String {
            if reason.code == .commissionedInFuture { return "commissioningDate" }
            return self == .sell && reason.code == .effectiveDateInvalid ? "soldOn" : mainField
        }
    }

    let model: DeviceModel
    let values: FormValues
    let problems: [String: String]

    static var end: HTML.FormField {
        .init(
            "end", tr("First day out of service"), .input("date"),
            hint: tr("If empty: from now on."), isRequired: false)
    }

    var html: HTML {
        let serial = HTML.FormField(
            "meter", tr("Meter’s serial number"), hint: tr("Only a hash of it is published."))
        // Only the ledger's refusal shows that the device is in an attested pool.
        let isAttested: Bool = problems["at"] != nil || values["do"] == Form.attestedMeter.rawValue
        let meter = HTML.card(
            tr("A new meter"), note: tr("Its counter restarts."),
            isAttested
                ? form(.attestedMeter, tr("Continue"), [serial] + AttestedMeter.fields)
                : form(.meter, tr("Record new meter"), [serial]))
        let sale: HTML = .folded(
            tr("Sell this device"), isOpen: values["do"] == Form.sell.rawValue,
            form(.sell, tr("Sell device…"), DeviceSale.sellerFields))
        let close = HTML.card(
            tr("End of service"), note: tr("Later readings will be refused."),
            form(.close, tr("Close device…"), [Self.end]) + sale)
        let isMetered = model.device.dataSource != .paymentEvent
        return .split(
            revision, aside: "<div class=\"stack\">\(isMetered ? meter : .empty)\(close)</div>")
    }

    /// The ledger fixes the commissioning date with the first reading or change.
    private var mayChangeCommissioning: Bool {
        model.months.isEmpty && model.scheduled == nil
            && model.device.effective == model.device.commissioned
    }

    private var revision: HTML {
        var fields = DeviceFields.revisable(blank: Phrase("Unchanged")) + DeviceFields.further
        var notes = [tr("Empty fields stay as they are. The country cannot be changed.")]
        if mayChangeCommissioning || problems["commissioningDate"] != nil {
            fields.append(DeviceFields.commissioning)
        } else {
            notes.append(tr("The commissioning date is fixed after the first reading or change."))
        }
        fields.append(
            .init(
                "effective", tr("In force from"), .input("date"), hint: tr("If empty: from now on.")
            ))
        if problems["accept"] != nil { fields.append(DeviceFields.confirmation) }
        for index in fields.indices { fields[index].isRequired = false }
        return .card(
            tr("Edit the public record"), note: notes.joined(by: " "),
            form(.change, tr("Save changes"), fields))
    }

    private func form(_ form: Form, _ button: HTML, _ fields: [HTML.FormField]) -> HTML {
        let number: HTML = form == .sell ? .formNumber : .empty
        return .form(
            .device(model.device.id), button, isPrimary: form == .change,
            number + .hidden("do", form.rawValue) + values.html(fields, problems))
    }
}
