import Client
import FleetPages
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire

/// A role's way to its first success. Each step's state follows from the ledger.
struct Checklist {
    /// One line of it.
    struct Step {
        let title: Phrase
        let detail: Phrase
        let isDone: Bool
        /// Nil for a step that somebody else takes.
        let page: PortalURL?
        /// The roles that a user needs for it.
        let roles: KeyRoles

        init(
            _ title: Phrase, _ detail: Phrase, isDone: Bool, at page: PortalURL? = nil,
            roles: KeyRoles = []
        ) {
            self.title = title
            self.detail = detail
            self.isDone = isDone
            self.page = page
            self.roles = roles
        }

        var publishes: Bool { page?.text == PortalURL.project(nil).text }
    }

    let title: Phrase
    let steps: [Step]

    var current: Step? { steps.first { !$0.isDone } }

    /// Empty once all is done.
    var card: HTML {
        guard let current = steps.firstIndex(where: { !$0.isDone }) else { return .empty }
        let items: [HTML] = steps.enumerated().map { index, step in
            let sign: HTML =
                step.isDone ? Icon.check.badge() : "<span class=\"ic neutral\">\(index + 1)</span>"
            let name: HTML = step.page.map { .link($0, HTML(step.title)) } ?? HTML(step.title)
            let mark: HTML = index == current ? " aria-current=\"step\"" : .empty
            return """
                <li\(mark)>\(sign) <p class="grow">\(name)\(HTML.small(HTML(step.detail)))</p> \
                \(Self.badge(of: step, isCurrent: index == current))</li>

                """
        }
        let done: HTML = tr(
            "{part} of {total} steps done",
            ["part": steps.count(where: \.isDone), "total": steps.count])
        return .card(
            HTML(title), actions: .small(done), id: "checklist",
            "<ol class=\"checklist\">\(items)</ol>")
    }

    private static func badge(of step: Step, isCurrent: Bool) -> HTML {
        if step.isDone { return .status(tr("Done", context: "step"), .good) }
        guard isCurrent else { return .status(tr("Later", context: "step"), .neutral) }
        return step.page == nil
            ? .status(tr("Waiting"), .neutral, icon: .clock) : .status(tr("Your turn"), .good)
    }
}
