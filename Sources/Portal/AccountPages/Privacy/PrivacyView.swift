import Localization
import Markup
import PortalAutomation
import PortalCore
import PortalKit
import Primitives

/// Explains which data is public, which the portal stores, and how to erase it.
enum PrivacyView {
    static var card: HTML {
        let topics = [
            (tr("Public, and permanent"), published),
            (tr("Stored by the network’s members"), shared),
            (tr("Stored only by this portal"), stored), (tr("How to erase data"), erasure),
        ]
        return .card(
            tr("Privacy"), id: "privacy",
            "\(topics.map { "<h3>\($0)</h3>\n\(HTML.bullets($1))" as HTML })")
    }

    private static var published: [HTML] {
        [
            tr("An account’s type, country and public keys, and a company’s legal name."),
            tr("A device’s owner, type, capacity, commissioning date and position to about 1 km."),
            tr(
                """
                Hashes of a device’s name and meter number. Strangers can test a guess of the \
                meter number, and of a name that an older program registered.
                """
            ),
            tr(
                """
                All readings, certificates, transfers, reservations and market prices, and the \
                beneficiary and purpose of each redemption.
                """
            ),
            tr("Who sent a document to whom, and the certificates of each sale."),
        ]
    }

    private static var shared: [HTML] {
        [
            tr(
                """
                A device’s name, address and exact position. Its owner, accounts that manage its \
                devices, and the initiative can retrieve them.
                """
            ),
            tr("Project pages and their photos, which anybody can see."),
            tr(
                """
                Papers, cases, purchase requests and invoices, only by the members at which their \
                author and readers use them. Requests and invoices are kept for ten years.
                """
            ),
        ]
    }

    private static var stored: [HTML] {
        let day = Timestamp.secondsPerDay
        return [
            tr("Consumption files and their reports, until you delete them."),
            tr(
                """
                Your name, login, language, session times and encrypted keys. Your password is not \
                stored. The server’s log records logins and failed attempts.
                """
            ),
            tr(
                """
                Your account’s tokens, orders and import settings, and the names of its devices \
                and files.
                """
            ),
            tr(
                """
                An uploaded file until it is recorded. Refused rows and files that were not \
                recorded are deleted after {days} days.
                """,
                ["days": DeleteExpired.uploadSeconds / day]),
            tr(
                """
                Notifications, for {days} days. Your email address, until a day after your access \
                ends and its mail is sent.
                """,
                ["days": PortalStore.noticeSeconds / day]),
            tr(
                "An application that is not accepted, for {days} days.",
                ["days": PortalStore.applicationSeconds / day]),
            tr(
                """
                Cookies keep you logged in, recognise your browser at the next login, and remember \
                your language. There is no tracking.
                """
            ),
        ]
    }

    private static var erasure: [HTML] {
        [
            tr(
                """
                The owner chooses “Erase private data” on a <a>device’s page</a>. That erases it \
                at all members, and deletes the account’s stored uploads.
                """,
                link: .devices),
            tr("The author of a project page, papers or a case can erase them at all members."),
            tr(
                """
                An administrator ends your access under <a>People</a>. That deletes your login and \
                keys. Your name stays in the account’s activity.
                """,
                link: .people),
            tr("An administrator erases the account’s profile under <a>People</a>.", link: .people),
            tr(
                """
                For logs and backups, <a>contact the operator</a>. Nothing on the public ledger \
                can be erased.
                """,
                link: "#contact"),
        ]
    }
}
