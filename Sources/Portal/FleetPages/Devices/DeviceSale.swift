import Client
import FormData
import Intake
import Ledger
import Localization
import Markup
import PortalCore
import PortalImports
import PortalKit
import Primitives
import Wire
import Workflows

/// The two steps in which a plant changes hands: its owner sells it, and the buyer takes it over.
struct DeviceSale: VisitorPage {
    let visit: Visit

    // MARK: The seller

    static var sellerFields: [HTML.FormField] {
        [
            .init("buyer", tr("Buyer"), hint: tr("A name, or a number such as A17.")),
            .init(
                "soldOn", tr("The buyer’s first day"), .input("date"),
                hint: tr("If empty: from now on."), isRequired: false),
        ]
    }

    /// Asks for confirmation, and then records the sale.
    ///
    /// - Parameter done: makes the page that shows a notice.
    /// - Throws: `RowProblem` that names the field.
    func sell(
        _ model: DeviceModel, _ values: FormValues, done: (HTML) async throws -> PortalAnswer
    ) async throws -> PortalAnswer {
        try require(model.roles.intersection(.devices))
        let buyer: AccountID
        do {
            buyer = try await client.account(called: values["buyer"])
        } catch let unclear as UnclearName {
            throw DeviceFields.problem("buyer", unclear.phrase)
        }
        let start: Timestamp? = try await cut(model, values)
        guard ConfirmationPage.isConfirmed(values) else {
            return try await question(model, buyer: buyer, from: start, values)
        }
        let sale: ProtoCloseDevice = DeviceEditor.sale(of: model.device.id, to: buyer, from: start)
        let seller: Signer = context.signer(model.device.owner, visitor.key)
        try await record(values, .devices, by: seller) { .closeDevice(sale) }
        return try await done(.done(tr("The change is recorded.")))
    }

    /// The time from which the energy is the buyer's; nil for now.
    private func cut(_ model: DeviceModel, _ values: FormValues) async throws -> Timestamp? {
        guard let typed = try DeviceFields.start("soldOn", values, now: model.now) else {
            return nil
        }
        let day: CivilDay = .init(typed)
        let start: Timestamp = try await LocalZone.start(
            typed: values["soldOn"], as: typed, at: model.device, client)
        guard start <= model.now else {
            throw DeviceFields.problem("soldOn", Phrase("{day} is in the future.", ["day": day]))
        }
        return start
    }

    private func question(
        _ model: DeviceModel, buyer: AccountID, from start: Timestamp?, _ values: FormValues
    ) async throws -> PortalAnswer {
        let id: DeviceID = model.device.id
        let names: AccountNames = try await client.names(of: [buyer])
        let effect: HTML = tr(
            """
            {device} is closed permanently, and its later energy belongs to {buyer} ({account}). \
            Reservations and attested pools do not pass to the buyer.
            """,
            [
                "device": HTML(user: model.name ?? id.description),
                "buyer": HTML(user: names[buyer]), "account": buyer.description,
            ])
        let time: HTML =
            start.map { tr("The sale takes effect on {time}.", ["time": HTML.time($0)]) }
            ?? tr("The sale takes effect at the moment when you confirm it.")
        let warning: Phrase? = try await DeviceEditor.warning(beforeSelling: model.device, client)
        let sentence: HTML = .sentences([effect, warning.map { HTML($0) } ?? .empty, time])
        // A name could match another account by the time of the confirmation.
        var fields: FormValues = values
        fields.set([buyer.description], as: "buyer")
        return ConfirmationPage.page(
            sentence, fields, to: .device(id), tr("Yes, sell it"), place: .devices,
            back: .device(id), isGrave: true)
    }

    // MARK: The buyer

    /// The value of the field `do` in the buyer's form.
    static let takeOverName: String = "takeOver"

    static func takeOverForm(_ values: FormValues, _ problems: [String: String]) -> HTML {
        var fields: [HTML.FormField] = [
            .init("sold", tr("The seller’s device"), hint: tr("Its number, such as D5.")),
            .init(
                "ownName", tr("Device name"),
                hint: tr("As in your files of readings: ROOF-1.")),
        ]
        if problems["accept"] != nil, values["do"] == takeOverName {
            fields.append(DeviceFields.confirmation)
        }
        let note: HTML = tr(
            "The seller first records the sale. You get a new device with the same details.")
        let form: HTML = .form(
            .devices, tr("Take it over"), isPrimary: false,
            HTML.formNumber + .hidden("do", takeOverName) + values.html(fields, problems))
        return .folded(
            tr("Take over a device that you bought"),
            isOpen: values["do"] == takeOverName || values.filled("sold") != nil,
            .note(note) + form)
    }

    /// Asks for confirmation if an approval is at stake, and then registers the successor.
    ///
    /// - Parameter again: makes the page that shows a notice, or the form with its problem.
    func takeOver(_ values: FormValues, again: (FormState) async throws -> PortalAnswer)
        async throws -> PortalAnswer
    {
        try require(.devices)
        func problem(_ field: String, _ phrase: Phrase) async throws -> PortalAnswer {
            try await again(FormState(values: values, problems: [field: phrase.localized]))
        }
        guard let id = DeviceID(argument: values["sold"].uppercased()),
            let sold = try await client.find(.device(id))
        else { return try await problem("sold", Phrase("No device has this number.")) }
        guard let name = ExternalID(written: values["ownName"]) else {
            return try await problem(
                "ownName", Phrase("Use at most 64 letters, digits and hyphens."))
        }
        if !ConfirmationPage.isConfirmed(values), sold.buyer == visitor.account,
            sold.successor == nil,
            let warning = try await DeviceEditor.warning(beforeSelling: sold, client)
        {
            return ConfirmationPage.page(
                HTML(warning), values, to: .devices, tr("Take it over"), place: .devices)
        }
        do {
            let notice: HTML = try await register(after: sold, as: name, values)
            return try await again(FormState(notice: notice))
        } catch let doubt as Unconfirmed {
            return try await problem("accept", doubt.phrase)
        } catch ClientFailure.refused(let reason) {
            let isAboutName: Bool = reason.code == .externalIDInUse
            return try await problem(isAboutName ? "ownName" : "sold", reason.phrase)
        }
    }

    private func register(after sold: V1.Device, as name: ExternalID, _ values: FormValues)
        async throws -> HTML
    {
        var buyer: Signer = signer
        buyer.isConfirmed = values["accept"] == "yes"
        let typed: String = values["ownName"]
        let receipt: FinalReceipt?
        do {
            receipt = try await carryOut("take-over-device", .devices, values, by: buyer) {
                let action: ProtoRegisterDevices = try await DeviceEditor.succession(
                    of: client.get(.device(sold.id)), named: name, by: signer)
                $0.add(.registerDevices(action))
            }.receipts.last
        } catch let failure as ClientFailure where !failure.isRefusal {
            // The ledger may still record it.
            try await store.remember(pending: name, spelled: typed, of: visitor.account, client)
            throw failure
        }
        try await store.remember([(name, typed)], of: visitor.account, client)
        let label: HTML = .init(user: name.text)
        let successor: DeviceID? = receipt?.events.first(V1.DevicesRegistered.self)?.first
        let link: HTML = successor.map { .link(.device($0), label) } ?? label
        return .done(tr("{name} is registered.", ["name": link]))
    }
}
