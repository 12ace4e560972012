package import FormData
package import Localization
package import Markup
package import PortalCore
import Primitives

/// The name, login and password in every form that creates a user.
package struct CredentialFields {
    package let credentials: Credentials
    /// Messages by field name.
    package private(set) var problems: [String: String] = [:]

    package init(_ values: FormValues) {
        let login = values["login"].lowercased()
        let password = values.exact("password")
        credentials = Credentials(
            login: login, name: values["name"].limited(to: 100), password: password)
        if values["name"].isEmpty { problems["name"] = Phrase("Enter your name.").localized }
        let isName = login.utf8.allSatisfy { byte in
            (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte)
                || (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte)
                || "._-@+'".utf8.contains(byte)
        }
        if !(3...64).contains(login.utf8.count) || !isName {
            problems["login"] =
                Phrase("Use 3 to 64 characters: letters without accents, digits or . _ - @ + '")
                .localized
        }
        problems["password"] =
            PasswordRule.problem(in: password, of: [login, credentials.name])?.localized
    }

    package static func html(_ values: FormValues, _ problems: [String: String], name: String = "")
        -> HTML
    {
        .fields([
            .init(
                "name", tr("Your name"), value: values.filled("name") ?? name,
                problem: problems["name"], completion: "name"),
            .init(
                "login", tr("Email address or user name"), value: values["login"],
                hint: tr(
                    "You log in with it. An email address gets a link that turns on notifications."
                ),
                problem: problems["login"], completion: "username"),
            .init(
                "password", tr("Password"), .input("password"), hint: HTML(PasswordRule.hint),
                problem: problems["password"], completion: "new-password"),
        ])
    }

    /// The message for a refusal, by the field that it concerns.
    package static func problem(_ refusal: Authenticator.Refusal) -> [String: String] {
        let (field, phrase) =
            switch refusal {
            case .loginTaken: ("login", Phrase("This name is already taken."))
            case .loginInAccount:
                (
                    "login",
                    Phrase(
                        """
                        This name belongs to an earlier access to this account. Ask an \
                        administrator to end that access under People first, or choose another \
                        name.
                        """
                    )
                )
            case .busy: ("password", Phrase("The portal is busy. Try again."))
            case .codeUnknown:
                ("code", Phrase("That is not the code of this account’s newest sheet."))
            }
        return [field: phrase.localized]
    }

    package static let wrongPassword: Phrase = Phrase("That is not your password.")
    package static let wrongCode = Phrase("That code is wrong or expired. Try the next one.")

    package static func tooManyAttempts(wait seconds: UInt64) -> Phrase {
        Phrase(
            "Too many attempts. Try again in {count} second.",
            plural: "Too many attempts. Try again in {count} seconds.", count: seconds)
    }
}

extension Authenticator.Proof {
    /// Nil if the password or code was accepted.
    package func problem(ifWrong phrase: Phrase) -> Phrase? {
        switch self {
        case .right: nil
        case .wrong: phrase
        case .wait(let seconds): CredentialFields.tooManyAttempts(wait: seconds)
        }
    }
}

extension VisitorPage {
    /// Checks the password that a form asks for again; nil if it is right.
    package func passwordProblem(_ values: FormValues) async throws -> Phrase? {
        try await pages.authenticator.check(values.exact("password"), of: visitor.login)
            .problem(ifWrong: CredentialFields.wrongPassword)
    }
}

extension HTML.FormField {
    package static func password(problem: String?) -> HTML.FormField {
        .init(
            "password", tr("Your password"), .input("password"), problem: problem,
            completion: "current-password")
    }

    /// A field for an account's name or id.
    package static func account(_ name: String = "account") -> HTML.FormField {
        .init(name, tr("Account"), hint: tr("A name, or a number such as A17."))
    }
}
