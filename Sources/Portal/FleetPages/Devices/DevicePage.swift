import Client
import FormData
import Foundation
import HTTPTypes
import Intake
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalImports
import PortalKit
import Primitives
import Wire
import Workflows

/// One device of the account or of a client.
struct DeviceModel: Sendable {
    let now: Timestamp
    let device: V1.Device
    /// The user's roles in the owner's account.
    let roles: KeyRoles
    var name: String?
    /// Its latest revision, if that is not in force yet.
    var scheduled: V1.Device?
    var promises: [V1.DevicePromise] = []
    /// The latest first.
    var months: [V1.DeviceMonth] = []
    /// Of the owner and the buyers.
    var accounts = AccountNames()
    var mayErase = false
    var mayWithdraw: Bool = false
}

/// Shows and changes one device.
struct DevicePage: VisitorPage {
    private static let recentMonths = 13

    let visit: Visit
    let jobs: JobService
    let meters: MeterRequests

    var meter: AttestedMeter { AttestedMeter(visit: visit, requests: meters) }

    static var unknown: PortalAnswer {
        .problem(
            Phrase("No such device"),
            "<p>\(tr("It does not belong to your account or to one of your clients."))</p>",
            .notFound)
    }

    /// The user's roles for an owner's devices; nil if they are not the user's to see.
    private func roles(for owner: AccountID) async throws -> KeyRoles? {
        if owner == visitor.account { return visitor.roles }
        guard !visitor.isClient else { return nil }
        return try await client.roles(of: visitor.own, for: owner)?.intersection(
            visitor.roles)
    }

    private func find(_ text: String) async throws -> DeviceModel? {
        guard let id = DeviceID(argument: text),
            let device = try await client.find(.device(id)),
            let roles = try await roles(for: device.owner)
        else { return nil }
        var model = DeviceModel(now: context.clock.now, device: device, roles: roles)
        model.name = try await store.names(of: [device])[id]
        model.mayWithdraw =
            device.owner == visitor.account && roles.contains(.metering) && device.readCount > 0
        model.mayErase =
            device.owner == visitor.account && DeviceErasure(visit: visit, jobs: jobs).isAllowed
        return model
    }

    func page(
        _ text: String, _ values: FormValues = FormValues(), problems: [String: String] = [:],
        notice: HTML = .empty
    ) async throws -> PortalAnswer {
        guard var model = try await find(text) else { return Self.unknown }
        let id = model.device.id
        if let latest = try await client.first(.revisions(of: id)), latest.effective > model.now {
            model.scheduled = latest
        }
        model.promises = try await client.all(.promises(of: id))
        model.months = try await client.page(.months(of: id), limit: Self.recentMonths).items
        let parties: [AccountID] = [model.device.owner, model.device.buyer].compactMap(\.self)
        model.accounts = try await client.names(of: parties + model.promises.map(\.buyer))
        let notices: HTML = notice + meter.notice(for: model)
        return .page(
            DeviceView(model: model, values: values, problems: problems, notice: notices).page)
    }

    // MARK: Changes

    func change(_ text: String, _ values: FormValues) async throws -> PortalAnswer {
        guard let model = try await find(text) else { return Self.unknown }
        if values["do"] == Procedure.withdrawReadings.rawValue {
            var form: FileForm = .init()
            form.values = values
            return try await perform(form, at: .device(model.device.id)) {
                try await page(text, $0.values, problems: $0.problems, notice: $0.notice)
            }
        }
        guard let form = DeviceForms.Form(rawValue: values["do"]) else {
            return try await values["do"] == "erase" ? erase(model, values) : page(text)
        }
        do {
            if let answer = try await submit(form, values, model) { return answer }
        } catch let problem as RowProblem {
            return try await page(
                text, values,
                problems: [problem.column ?? form.mainField: problem.message.localized])
        } catch let doubt as Unconfirmed {
            return try await page(text, values, problems: ["accept": doubt.phrase.localized])
        } catch ClientFailure.refused(let reason) {
            if form == .meter, reason.code == .deviceAssigned {
                return try await page(text, values, problems: ["at": AttestedMeter.need.localized])
            }
            let field: String = form.field(for: reason)
            return try await page(text, values, problems: [field: reason.localized])
        }
        return try await page(text, notice: .done(tr("The change is recorded.")))
    }

    /// - Returns: a request for confirmation, or another page than the usual result.
    private func submit(
        _ form: DeviceForms.Form, _ values: FormValues, _ model: DeviceModel
    ) async throws -> PortalAnswer? {
        let id = model.device.id
        var owner: Signer = context.signer(model.device.owner, visitor.key)
        owner.isConfirmed = values["accept"] == "yes"
        func edit(_ procedure: (Plan) async throws -> Void) async throws {
            try await carryOut("device-\(form)", .devices, values, by: owner, procedure)
        }
        switch form {
        case .meter:
            guard let hash = DeviceNaming.hash(ofMeter: values["meter"]) else {
                throw DeviceFields.problem("meter", Phrase("That is not a serial number."))
            }
            if let question = try await question(
                about: id, values, { $0.meterHash = Data(hash.bytes) })
            {
                return question
            }
            try await edit { $0.add(.handOverMeter(DeviceEditor.newMeter(of: id, hash))) }
        case .attestedMeter:
            try meter.request(model, values)
            return try await page(id.description)
        case .sell:
            return try await DeviceSale(visit: visit).sell(model, values) {
                try await page(id.description, notice: $0)
            }
        case .change:
            let start: Timestamp? = try await time(in: form.mainField, values, of: model)
            let question: PortalAnswer? = try await question(about: id, values) {
                $0 = try DeviceFields.revised($0, by: values, now: model.now)
            }
            if let question { return question }
            try await edit { plan in
                let update: ProtoUpdateDevice = try await DeviceEditor.revision(
                    of: id, from: start, client
                ) { try DeviceFields.revised($0, by: values, now: model.now) }
                plan.add(.updateDevice(update))
            }
        case .close:
            let end: Timestamp? = try await time(in: form.mainField, values, of: model)
            guard ConfirmationPage.isConfirmed(values) else {
                let question = try await DeviceClosing(visit: visit).question(
                    [model.device], values)
                return .page(question.page(sendingTo: .device(id)))
            }
            try await edit { $0.add(.closeDevice(DeviceEditor.closing(of: id, from: end))) }
        }
        return nil
    }

    /// Nil for now.
    private func time(in field: String, _ values: FormValues, of model: DeviceModel) async throws
        -> Timestamp?
    {
        guard let typed = try DeviceFields.start(field, values, now: model.now) else { return nil }
        return try await LocalZone.start(typed: values[field], as: typed, at: model.device, client)
    }

    /// Asks before a change that ends the approval.
    private func question(
        about id: DeviceID, _ values: FormValues,
        _ change: (inout ProtoDeviceDetails) throws -> Void
    ) async throws -> PortalAnswer? {
        guard !ConfirmationPage.isConfirmed(values),
            let warning = try await DeviceEditor.warning(beforeChanging: id, client, change)
        else { return nil }
        return ConfirmationPage.page(
            HTML(warning), values, to: .device(id), tr("Yes, change it"), place: .devices,
            back: .device(id), isGrave: true)
    }

    private func erase(_ model: DeviceModel, _ values: FormValues) async throws -> PortalAnswer {
        guard model.mayErase else {
            return .problem(
                Phrase("Only the owner can erase it"),
                "<p>\(tr("Ask an administrator of the account."))</p>", .forbidden)
        }
        let erasure = DeviceErasure(visit: visit, jobs: jobs)
        let id = model.device.id
        guard ConfirmationPage.isConfirmed(values) else {
            return try await erasure.question(model.device, values)
        }
        return try await page("\(id)", notice: try await erasure.erase(model.device))
    }
}
