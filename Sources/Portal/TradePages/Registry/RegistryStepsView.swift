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

/// The account's open steps at the registry, each with its facts and its one form.
struct RegistryStepsView {
    private static let shown: Int = 10

    /// Steps that are taken together.
    private struct Group {
        let step: RegistryStep
        var ranges: [DRECRange]
        var numbers: String = ""
        var redemption: V1.Redemption?
    }

    private let form: FormState
    private let pools: [PoolID: V1.Project]
    private let names: AccountNames
    private var groups: [Group] = []

    init(_ business: Business, _ form: FormState) async throws {
        let client: NodeClient = business.client
        let steps: [RegistryStep] = try await business.registry.steps().sorted {
            $0.unpaidSale == nil && $1.unpaidSale != nil
        }
        self.form = form
        pools = try await client.projects(steps.map(\.task.range.series.project))
        names = try await client.names(of: steps.compactMap(\.task.party))
        var applications: [String: Int] = [:]
        for step in steps {
            let series: SeriesID = step.task.range.series
            if step.task.step == .apply, let facility = pools[series.project]?.facility {
                let key: String = "\(step.task.programme) \(facility) \(series.vintage)"
                if let index = applications[key] {
                    groups[index].ranges.append(step.task.range)
                    continue
                }
                applications[key] = groups.count
            }
            groups.append(Group(step: step, ranges: [step.task.range]))
        }
        for (index, group) in groups.prefix(Self.shown).enumerated()
        where ![.apply, .record].contains(group.step.task.step) {
            groups[index].numbers = try await IRECNumbers(of: group.ranges, client).text
            if let entry = group.step.task.redemption {
                groups[index].redemption = try await client.get(.redemption(entry))
            }
        }
    }

    var html: HTML {
        let rest: Int = groups.count - Self.shown
        return "\(groups.prefix(Self.shown).map(card))"
            + (rest > 0
                ? .note(tr("Further steps, which appear after these: {number}.", ["number": rest]))
                : .empty)
    }

    private func card(_ group: Group) -> HTML {
        let task: V1.RegistryTask = group.step.task
        var facts: [(name: HTML, value: HTML)] = [
            (tr("Certificates"), .identifiers(group.ranges.map(\.shortName))),
            ("MWh", "\(decimal: group.ranges.kilowattHours.thousandth)"),
        ]
        let texts: [(name: HTML, value: String?)] = [
            group.numbers.isEmpty
                ? (tr("Facility"), pools[task.range.series.project]?.facility)
                : (tr("Registry’s numbers"), group.numbers),
            (tr("Trade account"), task.tradeAccount),
            (tr("Beneficiary"), group.redemption?.beneficiary),
            (tr("Purpose"), group.redemption?.purpose),
        ]
        facts += texts.compactMap { name, value in value.map { (name, HTML(user: $0)) } }
        if let redemption = group.redemption {
            facts += [
                (tr("Country of consumption"), HTML(value: redemption.location.phraseValue)),
                (
                    tr("Period of consumption"),
                    Period(start: redemption.periodStart, end: redemption.periodEnd).html
                ),
            ]
        }
        let wait: HTML? = group.step.unpaidSale.map {
            .paragraph(.link(.sale($0), group.step.obstacle.map { HTML($0) } ?? .empty))
        }
        return SaleView.Step(
            title: HTML(task.step.phrase), body: .facts(facts) + (wait ?? action(group)),
            isOwn: wait == nil
        ).html
    }

    private func action(_ group: Group) -> HTML {
        let task: V1.RegistryTask = group.step.task
        let named: String = group.ranges.map(\.shortName).joined(separator: ",")
        var done: ProcedureForm = .init(
            .finishStep, at: .registryCertificates,
            form.only(if: form.values["certificates"] == named), fixed: [.certificates: named])
        done.instance = "\(task.range)"
        let party: HTML = .init(user: task.party.map { names[$0] } ?? "")
        return switch task.step {
        case .apply:
            .paragraph(tr("drec sends nothing to the registry. Apply there with these files."))
                + download(task)
                + done.html(
                    tr("Send it to the registrar"), isPrimary: true,
                    done.files(tr("The registry’s answer")))
        case .transfer:
            .paragraph(
                tr(
                    "{name} holds these certificates. Move them to its trade account.",
                    ["name": party]))
                + done.html(tr("I have transferred them"), isPrimary: true, done.files())
        case .confirm:
            .paragraph(
                tr(
                    "{name} has sent them. Once you confirm, you redeem them there yourself.",
                    ["name": party]))
                + done.html(tr("They are in our trade account"), isPrimary: true)
        case .redeem:
            .paragraph(tr("They are redeemed here. Redeem them there with the same details."))
                + done.html(
                    tr("Send it to the registrar"), isPrimary: true,
                    done.files(tr("The registry’s redemption statement")))
        case .report:
            .paragraph(tr("Some of their energy is <a>recalled</a>.", link: .recalls))
                + done.html(tr("I have told the registry"), isPrimary: true, done.files())
        default: .row(.linkButton(.registryRequest(named), HTML(task.step.phrase), isPrimary: true))
        }
    }

    /// Asks for the codes that the ledger lacks.
    private func download(_ task: V1.RegistryTask) -> HTML {
        var fields: [HTML.FormField] = []
        if pools[task.range.series.project]?.facility == nil {
            fields.append(.init(RequestField.facility.rawValue, tr("Facility at the registry")))
        }
        if task.tradeAccount == nil {
            fields.append(.init(RequestField.tradeAccount.rawValue, tr("Trade account")))
        }
        let path: PortalURL = .registryFiles(task.range.shortName)
        guard !fields.isEmpty else {
            return .paragraph(.linkButton(path, tr("Download the files"), icon: .download))
        }
        return .form(
            path, tr("Download the files"), isQuestion: true, isPrimary: false,
            .fields(fields, of: "\(task.range)"))
    }
}
