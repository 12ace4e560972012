import Client
import FormData
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives

/// The devices with open findings, beside their neighbours' weather.
struct ScreenView {
    static let pageSize: Int = 10

    let run: ScreenRun
    /// Of the devices on all pages.
    let count: Int
    let owner: AccountID?
    let mayRecall: Bool
    let form: FormState
    var devices: [V1.Device] = []
    var names: AccountNames = AccountNames()
    var months: [DeviceID: [V1.DeviceMonth]] = [:]
    var reports: [DeviceID: ScreenReport] = [:]

    private var pageCount: Int { max(1, (count + Self.pageSize - 1) / Self.pageSize) }
    private var pageNumber: Int { min(max(1, Int(form.values["page"]) ?? 1), pageCount) }
    var offset: Int { (pageNumber - 1) * Self.pageSize }

    var page: PortalPage {
        var view: DecisionView = DecisionView(
            Phrase("Findings of the automatic checks"), menu: .reviews)
        view.subtitle = tr(
            "A finding shows where to look. It proves nothing, and only reviewers can see it.")
        view.notice = form.notice
        view.figures = [
            .stat(tr("Devices to look at closely"), "\(count)"),
            .stat(tr("Last screened"), run.time.map { .minute($0) } ?? tr("Never")),
        ]
        view.items = devices.map(item)
        view.pager = .pager(previous: link(pageNumber - 1), next: link(pageNumber + 1))
        view.evidence = renewal
        if !devices.isEmpty {
            let reason: HTML = DecisionView.reason(form, hint: tr("Only your company reads it."))
            view.decision = (
                tr("Your decision"), tr("Findings of later quarters will still appear."),
                form.alert("devices")
                    + DecisionView.form(
                        at: .screen, reason,
                        [.init("dismiss", tr("Dismiss the ticked findings"), isPrimary: true)],
                        isConfirmed: false)
            )
        }
        return view.page
    }

    private func link(_ number: Int) -> String? {
        guard (1...pageCount).contains(number) else { return nil }
        return PortalURL.screen.with([("owner", owner?.description), ("page", "\(number)")]).text
    }

    private func item(_ device: V1.Device) -> DecisionView.Item {
        var item: DecisionView.Item = DecisionView.Item(device, months: months[device.id] ?? [])
        item.add(reports[device.id])
        let id: String = device.id.description
        item.tick = (id, form.values.all(DecisionView.tickName).contains(id))
        item.facts.insert((tr("Owner"), .account(device.owner, names)), at: 0)
        if mayRecall {
            let recall: PortalURL = PortalURL.recalls.with([("do", "recall-open"), ("devices", id)])
            item.facts.append((tr("If it is false"), .link(recall, tr("Propose a recall"))))
        }
        return item
    }

    private var renewal: HTML {
        let state: HTML =
            run.isRequested
            ? .paragraph(tr("The checks are running. Reload this page in a moment."))
            : .button(tr("Screen now"), .screen, ["choice": "run"])
        return .card(
            tr("New readings"),
            note: tr("The portal screens them by itself, after ten minutes or some hours."), state)
    }
}
