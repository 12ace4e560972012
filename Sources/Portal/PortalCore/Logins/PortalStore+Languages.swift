import GRDB
import Localization

/// The language in which each user last used the portal. Mail is written in it.
extension PortalStore {
    func setLanguage(_ language: Language, of person: Int64) async throws {
        try await write(
            "UPDATE person SET language = \(language.code) WHERE id = \(person)",
            """
            UPDATE mailbox SET language = \(language.code)
            WHERE public_key IN (SELECT public_key FROM person_key WHERE person = \(person))
            """)
    }
}
