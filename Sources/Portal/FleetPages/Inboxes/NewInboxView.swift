import Localization
import Markup
import PortalCore
import PortalImports
import PortalKit

/// The choice of an inbox, and the form that creates it.
struct NewInboxView {
    let kind: Inbox.Kind
    let form: FormState

    static var choices: HTML {
        let items: [HTML] = Inbox.Kind.allCases.map { kind in
            .task(
                kind == .payments ? .money : .inbox, .neutral, HTML(kind.title), kind.purpose,
                action: .linkButton(
                    .sources.with([("vendor", kind.rawValue)]), tr("Create inbox"))
            )
        }
        return .card(tr("Let your own systems send data"), .tasks(items))
    }

    static func daysField(_ days: Int?) -> HTML.FormField {
        .init(
            "days", tr("Days per payment"), .input("number"), value: days.map { "\($0)" } ?? "",
            hint: tr(
                """
                For payments that do not state their days. A payment never counts beyond \
                the next one.
                """
            ))
    }

    static func purposesField(_ purposes: String) -> HTML.FormField {
        .init(
            "purposes", tr("Purposes that buy no days"), value: purposes,
            hint: tr("New payments with these purposes are ignored. Separate them by commas."),
            isRequired: false)
    }

    var page: PortalPage {
        var fields: [HTML.FormField] = [
            .init("name", tr("Name"), hint: tr("It appears in notifications."))
        ]
        if kind == .payments {
            fields += [
                Self.daysField(nil), Self.purposesField("Down payment, Access rate payment"),
                .init(
                    "from", tr("First day"), .input("date"),
                    hint: tr("Earlier payments are ignored.")),
                .init(
                    "unclaimed", tr("The energy from this day on is not certified anywhere else."),
                    .check),
            ]
        }
        return PortalPage(
            kind.title, menu: .sources, subtitle: kind.purpose,
            hasProblems: form.hasProblems,
            body: .card(
                tr("Create inbox"),
                note: tr("You get an address and a secret to enter in the sending program."),
                .form(
                    .sources, tr("Create inbox"),
                    .hidden("vendor", kind.rawValue) + form.html(fields))))
    }
}

extension Inbox.Kind {
    var title: Phrase { self == .payments ? Phrase("Payments inbox") : Phrase("InfluxDB inbox") }

    fileprivate var purpose: HTML {
        self == .payments
            ? tr("For pay-as-you-go devices without a meter, from MicroPowerManager.")
            : tr("For loggers on site, such as Home Assistant, Telegraf, Grott and SunGather.")
    }
}
