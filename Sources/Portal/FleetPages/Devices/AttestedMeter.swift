import Client
import FormData
import Foundation
import HTTPTypes
import Intake
import Ledger
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// Replaces a meter in an attested pool: the owner describes it, and a metering operator confirms.
struct AttestedMeter: VisitorPage {
    /// The parameter of the operator's link, and the field of its form.
    static let codeName: String = "newMeter"

    let visit: Visit
    let requests: MeterRequests

    // MARK: The owner

    static var need: Phrase {
        Phrase("This device is attested. Add the time, for a metering operator to confirm.")
    }

    /// The fields that follow the serial number.
    static var fields: [HTML.FormField] {
        [
            .init(
                "at", tr("Changed at (UTC)"), .input("datetime-local"),
                hint: tr("Not before the end of the old meter’s last reading.")),
            .init(
                "firstReading", tr("The new meter’s first reading, kWh"),
                hint: tr("If empty: 0."), isRequired: false),
        ]
    }

    /// - Throws: `RowProblem` that names the field.
    func request(_ model: DeviceModel, _ values: FormValues) throws {
        try require(model.roles.intersection(.devices))
        guard let hash = DeviceNaming.hash(ofMeter: values["meter"]) else {
            throw DeviceFields.problem("meter", Phrase("That is not a serial number."))
        }
        // Browsers leave out the seconds.
        guard let time = Moment(argument: values["at"] + ":00Z")?.timestamp, time <= model.now
        else { throw DeviceFields.problem("at", Phrase("Enter a day and a time in the past.")) }
        let first: UInt64
        do {
            first = try LocalNumber.parse(values.filled("firstReading") ?? "0", places: 3)
        } catch {
            throw DeviceFields.problem("firstReading", error.phrase)
        }
        let action: ProtoReplaceMeter = DeviceEditor.attestedMeter(
            of: model.device.id, hash: Data(hash.bytes), at: time, firstWattHours: first)
        let request: MeterRequests.Request = .init(
            code: Seal.random(16).hex, owner: model.device.owner, serial: values["meter"],
            action: action, cookie: visit.cookie, language: .current, made: model.now)
        requests.keep(request, for: model.device.id)
    }

    /// The link for the operator; empty unless the device has a request.
    func notice(for model: DeviceModel) -> HTML {
        guard model.roles.contains(.devices),
            let request = requests.request(for: model.device.id, at: model.now)
        else { return .empty }
        let link: PortalURL = .device(model.device.id).with(Self.codeName, request.code)
        let text: HTML = tr(
            """
            The meter {serial} is not recorded yet. Send this link to your metering operator, and \
            stay logged in until it has confirmed. The link works for {hours} hours.
            """,
            ["serial": HTML(user: request.serial), "hours": MeterRequests.hours])
        return .notice(text, .waiting) + .paragraph(.code(pages.settings.address + link.text))
    }

    // MARK: The operator

    func page(_ text: String, _ form: FormState) async throws -> PortalAnswer {
        try requireOperator()
        guard let (id, request) = find(text, form.values) else {
            return .problem(Phrase("Nothing is pending here"), HTML(Self.ended), .notFound)
        }
        let names: AccountNames = try await client.names(of: [request.owner])
        let first: HTML = "\(decimal: request.action.firstCounter.thousandth)"
        let facts: HTML = .facts([
            (tr("Device"), .link("/devices/\(id)", HTML(id.description))),
            (tr("Owner"), .account(request.owner, names)),
            (tr("Meter’s serial number"), HTML(user: request.serial)),
            (tr("Changed at (UTC)"), .minute(Timestamp(request.action.at))),
            (tr("The new meter’s first reading, kWh"), first),
        ])
        let lead: HTML = .lead(
            tr("Confirm only if your own records agree. You sign this together with the owner."))
        let button: HTML = .form(
            .device(id), tr("Record new meter"),
            HTML.formNumber + .hidden(Self.codeName, request.code))
        let body: HTML = form.notice + .narrow(lead, facts, button)
        return .page(PortalPage(Phrase("A new meter"), menu: .attestations, body: body))
    }

    func confirm(_ text: String, _ values: FormValues) async throws -> PortalAnswer {
        try requireOperator()
        let state: FormState = try await submit(values) {
            // The owner's key, which signs first, is gone once the change is recorded.
            _ = try await once(values) {
                guard let (id, request) = find(text, values), let key = try await ownersKey(request)
                else { throw ClientFailure.refused(Self.ended) }
                let both: Signer = context.signer(request.owner, key, visitor.key)
                try await record(values, .all, by: both) { .replaceMeter(request.action) }
                requests.remove(for: id)
                return .empty
            }
            return tr("The change is recorded.")
        }
        guard state.values[Self.codeName].isEmpty else {
            return try await refused(page(text, state))
        }
        return .page(PortalPage(Phrase("A new meter"), menu: .attestations, body: state.notice))
    }

    private static var ended: Phrase {
        Phrase("This request has ended. Ask the owner to enter the meter again.")
    }

    /// The ledger checks that the operator is listed and independent.
    private func requireOperator() throws {
        let isOperator: Bool = visitor.isAttestor && visitor.ownKind.attests == .operators
        try require(isOperator ? .attesting : [])
    }

    private func find(_ text: String, _ values: FormValues) -> (DeviceID, MeterRequests.Request)? {
        guard let id = DeviceID(argument: text),
            let request = requests.request(for: id, at: context.clock.now),
            request.code == values[Self.codeName]
        else { return nil }
        return (id, request)
    }

    /// Nil if the user who made the request has logged out or lost access.
    private func ownersKey(_ request: MeterRequests.Request) async throws -> SigningKey? {
        // Opening a session stores the current language as its user's.
        try await Language.$current.withValue(request.language) {
            try await pages.authenticator.visitor(request.cookie)?.key
        }
    }
}
