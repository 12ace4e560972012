import Catalogue
import Client
import Custody
import FormData
import Localization
import PortalKit
import Primitives
import Workflows

/// A sponsor's work on an application.
struct Admission: VisitorPage {
    let visit: Visit

    func paper(of id: String, _ query: FormValues) async throws -> PortalAnswer {
        guard ClientsPage(visit: visit).decidesApplications else {
            throw UnreadableDocument(.forbidden)
        }
        guard let person = Int64(id), let position = UInt8(query["file"]),
            let file = try await store.papers(of: person).dropFirst(Int(position)).first
        else { throw UnreadableDocument(.unknown) }
        return .file(file.bytes, name: file.safeName)
    }

    /// Registers the account, shares its papers with it as a case, and approves them.
    ///
    /// The application stays open until all is done, so admitting it again finishes after a kill.
    func admit(_ application: Application, verifies: Bool) async throws -> AccountID {
        let account: AccountID = try await pages.authenticator.register(application, by: ownSigner)
        if !application.details.isEmpty, try await client.hasRules8() {
            var fields: [String: String] = application.details
            fields["subject"] =
                Phrase("Application of {name}", ["name": application.name]).localized
            let number: LogIndex = try await once("papers \(application.publicKey)") {
                try await business.openCase(
                    fields, files: store.papers(of: application.id), to: [account])
            }
            if verifies {
                _ = try await business.perform(.approve) { $0 == .document ? number.urlText : nil }
            }
        }
        try await store.accept(application, as: account)
        return account
    }
}
