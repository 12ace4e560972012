import GRDB
import Localization

/// The language in which each user last used the portal. Mail is written in it.
extension PortalStore {
    static let languageColumn = "ALTER TABLE person ADD COLUMN language TEXT NOT NULL DEFAULT 'en'"

    func language(of login: String) async throws -> Language {
        try await read("SELECT language FROM person WHERE login = \(login)") {
            Language(code: $0["language"] as String)
        }.first ?? .english
    }

    func setLanguage(_ language: Language, of person: Int64) async throws {
        try await write("UPDATE person SET language = \(language.code) WHERE id = \(person)")
    }
}
