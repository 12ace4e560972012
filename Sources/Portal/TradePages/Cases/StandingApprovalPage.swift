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

/// Gives and ends a reviewer's standing approval, on the page of its papers.
struct StandingApprovalPage: VisitorPage {
    static let give: String = "standing-approval"
    static let end: String = "end-standing-approval"

    let visit: Visit
    let papers: LogIndex

    /// It needs a key of its own, which only an administrator can add.
    private var mayChange: Bool {
        !visitor.isClient && visitor.roles.isSuperset(of: [.admin, .attesting])
    }

    private func orders() async throws -> [StandingOrder] {
        try await store.standingApprovals().filter {
            $0.account == visitor.account && $0.terms.productLine?.papers == papers.rawValue
        }
    }

    /// New terms replace the earlier ones.
    func change(_ values: FormValues) async throws -> FormState {
        guard mayChange else { throw UnreadableDocument(.forbidden) }
        return try await submit(values, .procedures) {
            let line: ProductLine? = values["do"] == Self.give ? try await announce(values) : nil
            let request: OperationRequest = operation("order", values, roles: .admin)
            let new: PublicKey = try context.keys.key(of: request, ownSigner).publicKey
            for order in try await orders() where order.publicKey != new {
                try await Orders(context).end(order, by: ownSigner)
            }
            guard let line else {
                return tr("The standing approval has ended. Its devices stay approved.")
            }
            _ = try await Orders(context).add(
                .approve(line), for: visitor.account, by: ownSigner, as: request)
            return HTML(line.sentence)
        }
    }

    private func announce(_ values: FormValues) async throws -> ProductLine {
        func terms(_ plan: Plan) async throws -> ProductLine {
            try await ReviewSteps(business: business, plan: plan).announceProductLine(
                on: papers, values.text)
        }
        let done: FinishedOperation<ProductLine> = try await carryOut(
            "announce-product-line", .attesting, values, terms)
        // A repeated form sends no second notice, but may still lack its order.
        return if let line = done.value { line } else { try await signer.preview(terms).value }
    }

    /// Empty if the papers have no device that is small enough.
    func card(_ model: PapersModel, _ form: FormState) async throws -> HTML {
        let order: StandingOrder? = try await orders().last
        guard
            let sample = model.devices.compactMap(\.details).first(where: {
                $0.capacityWatts <= LedgerLimits.productLineWatts
            }) ?? (order == nil ? nil : .init())
        else { return .empty }
        var body: HTML = .empty
        if let order, let line = order.terms.productLine {
            body += .paragraph(HTML(line.sentence))
            if let result = order.result {
                body += .notice(tr("It has ended: {reason}", ["reason": result.phrase]), .waiting)
            }
            if mayChange {
                body += .form(
                    .paper(papers), tr("End the standing approval"), isPrimary: false,
                    .formNumber + .hidden("do", Self.end))
            }
        }
        body +=
            mayChange
            ? terms(like: sample, model, form)
            : .note(tr("An administrator of your account can give one."))
        return .card(
            tr("Standing approval"),
            note: tr(
                """
                This portal then approves the owner’s new devices of one product line in your \
                name. A suspension, a recall or an inspector’s finding ends that.
                """
            ), body)
    }

    private func terms(like sample: ProtoDeviceDetails, _ model: PapersModel, _ form: FormState)
        -> HTML
    {
        let isSent: Bool = form.values["do"] == Self.give
        let now: Timestamp = context.clock.now
        let first: Timestamp = (model.earlyDays + model.devices.map(\.registered)).min() ?? now
        let last: Timestamp = .init(now.rawValue + 364 * Timestamp.secondsPerDay)
        func field(
            _ name: RequestField, _ label: HTML, _ control: HTML.FormField.Control, _ usual: String
        ) -> HTML.FormField {
            var field: HTML.FormField = .init(
                name.rawValue, label, control, value: isSent ? form.values[name.rawValue] : usual,
                problem: isSent ? form.problems[name.rawValue] : nil)
            field.form = Self.give + "-"
            return field
        }
        let fields: [HTML.FormField] = [
            field(
                .deviceKind, tr("Device type"),
                .choice(ProtoDeviceKind.choices.map { ($0.name ?? "", $0.label) }), "\(sample.kind)"
            ),
            field(.country, tr("Country"), .input("text"), sample.country),
            field(.watts, tr("Largest device, W"), .input("text"), "\(sample.capacityWatts)"),
            field(.deviceCount, tr("Number of devices"), .input("text"), ""),
            field(.from, tr("Covers energy from"), .input("date"), CivilDay(first).text),
            field(.lastDay, tr("Takes new devices through"), .input("date"), CivilDay(last).text),
        ]
        let hidden: HTML =
            .formNumber + .hidden("do", Self.give)
            + .hidden("commitment", model.thread.first.header.commitment.hex)
        return .folded(
            tr("Set the terms"), isOpen: isSent,
            .form(
                .paper(papers), tr("Give the standing approval"), isPrimary: false,
                hidden + .fields(fields)))
    }
}
