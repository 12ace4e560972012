import Client
import FormData
import Intake
import Localization
import Markup
import PortalCore
import PortalImports
import PortalKit
import Primitives

/// Creates an inbox, shows it, and changes its own settings.
struct InboxPage: SourcePage {
    private static let purposesLimit: Int = 500

    let visit: Visit
    let connections: ConnectionService

    func add(_ kind: Inbox.Kind, _ values: FormValues) async throws -> PortalAnswer {
        var form: FormState = FormState(values: values)
        var connection: Connection = try await SourcesPage(visit: visit, connections: connections)
            .new(
                kind.rawValue, &form)
        connection.inbox = Inbox()
        connection.isListed = true
        if kind == .payments {
            let first: Timestamp? = try? Zone.utc.moment(of: values["from"])
            connection.inbox = Inbox(days: Self.days(&form), firstPayment: first?.rawValue ?? 0)
            connection.inbox?.ignoredPurposes = Self.purposes(&form)
            if first == nil {
                form.problems["from"] = Phrase("Enter the first day as a date.").localized
            }
            if values["unclaimed"] != "yes" {
                form.problems["unclaimed"] =
                    Phrase("Confirm this, or choose a later first day.").localized
            }
        }
        return form.hasProblems
            ? .page(NewInboxView(kind: kind, form: form).page) : try await start(connection, kind)
    }

    func page(_ shared: ConnectionView, _ kind: Inbox.Kind) async throws -> PortalAnswer {
        let connection: Connection = shared.connection
        return .page(
            InboxView(
                shared: shared, kind: kind, address: pages.settings.address,
                unknown: kind == .payments
                    ? try await SiteListing(
                        .unlinked, of: connection, at: connection.path, shared.form.values,
                        store) : nil,
                payments: try await store.paymentCount(of: connection.id)
            ).page)
    }

    /// Nil for the actions that all sources share.
    func change(_ connection: Connection, _ values: FormValues) async throws -> PortalAnswer? {
        switch (connection.inboxKind, values["do"]) {
        case (let kind?, "secret"):
            guard !ConfirmationPage.isConfirmed(values) else {
                return try await start(connection, kind)
            }
            return ConfirmationPage.page(
                tr("The old secret stops working at once. Every sender needs the new one."), values,
                to: connection.path, tr("Replace the secret"), place: .sources,
                back: connection.path, isGrave: true)
        case (.counters, "forget"):
            try await connections.forgetUnlinkedSeries(of: connection.id)
            return .redirect(connection.path)
        case (.counters, "dropped"):
            try await connections.setReportsDroppedSamples(
                values["reports"] == "yes", of: connection.id)
            return redirect(to: connection.path, saying: .done(tr("The setting is saved.")))
        case (.payments, "days"): return try await changeDays(of: connection, values)
        case (.payments, "purposes"): return try await changePurposes(of: connection, values)
        default: return nil
        }
    }

    private func start(_ old: Connection, _ kind: Inbox.Kind) async throws -> PortalAnswer {
        var connection: Connection = old
        let secret: String = connection.inbox?.replaceSecret() ?? ""
        try await connections.start(connection, by: ownSigner)
        return redirect(
            to: connection.path,
            saying: SenderSettings(kind: kind, address: pages.settings.address, secret: secret).card
        )
    }

    private func changeDays(of connection: Connection, _ values: FormValues) async throws
        -> PortalAnswer
    {
        var form: FormState = FormState(values: values)
        let days: Int = Self.days(&form)
        guard !form.hasProblems else {
            return try await ConnectionPage(visit: visit, connections: connections).page(
                "\(connection.id)", form)
        }
        try await connections.setUsualDays(days, of: connection.id)
        return redirect(
            to: connection.path,
            saying: .done(tr("The days apply to payments that are not recorded yet.")))
    }

    private func changePurposes(of connection: Connection, _ values: FormValues) async throws
        -> PortalAnswer
    {
        var form: FormState = FormState(values: values)
        let purposes: String = Self.purposes(&form)
        guard !form.hasProblems else {
            return try await ConnectionPage(visit: visit, connections: connections).page(
                "\(connection.id)", form)
        }
        try await connections.setIgnoredPurposes(purposes, of: connection.id)
        return redirect(
            to: connection.path,
            saying: .done(tr("The purposes apply to payments that the inbox has not stored yet.")))
    }

    private static func purposes(_ form: inout FormState) -> String {
        let values: FormValues = form.values
        values.checkLengths(["purposes": purposesLimit], &form.problems)
        return values["purposes"]
    }

    private static func days(_ form: inout FormState) -> Int {
        if let days = Int(form.values["days"]), (1...ProspectPayment.dayLimit).contains(days) {
            return days
        }
        form.problems["days"] =
            Phrase("Enter 1 to {limit} days.", ["limit": ProspectPayment.dayLimit]).localized
        return 0
    }
}
