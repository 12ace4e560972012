import Markup
import Primitives

/// Name, login and password, as every form asks for them that lets somebody in.
struct CredentialFields {
    let credentials: Credentials
    /// What is wrong with which field.
    private(set) var problems: [String: String] = [:]

    init(_ values: FormValues) {
        let login = values["login"].lowercased()
        let password = values.exact("password")
        credentials = Credentials(
            login: login, name: String(values["name"].prefix(100)), password: password)
        if values["name"].isEmpty { problems["name"] = "Who are you?" }
        let isName = login.utf8.allSatisfy { byte in
            (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte)
                || (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte)
                || "._-@+'".utf8.contains(byte)
        }
        if !(3...64).contains(login.utf8.count) || !isName {
            problems["login"] = "3 to 64 letters, digits or . _ - @ + ', please."
        }
        problems["password"] = PasswordRule.problem(in: password, of: [login, credentials.name])
    }

    static func html(
        _ values: FormValues, _ problems: [String: String], name: String = ""
    ) -> HTML {
        let fields: [HTML.FormField] = [
            .init(
                "name", "Your name", value: values.filled("name") ?? name,
                problem: problems["name"], completion: "name"),
            .init(
                "login", "Name to log in with", value: values["login"],
                hint: "3 to 64 letters, digits or . _ - @ + '; your email address works well.",
                problem: problems["login"], completion: "username"),
            .init(
                "password", "Password", .input("password"),
                hint: "At least 15 characters; a few words will do. Nobody can look it up.",
                problem: problems["password"], completion: "new-password"),
        ]
        return HTML.fields(fields)
    }

    /// Where the login or the way in was refused.
    static func problem(_ refusal: Entrance.Refusal) -> [String: String] {
        switch refusal {
        case .loginTaken: ["login": "This name is already taken."]
        case .loginInAccount:
            [
                "login": """
                This name belongs to an earlier access to this account. Ask an administrator to \
                end that access under People first, or choose another name.
                """
            ]
        case .tooManyApplications:
            ["login": "Too many applications are waiting for a decision. Try again in a few days."]
        case .busy: ["password": "The portal is busy. Try again."]
        case .codeUnknown: ["code": "That is not the code of this account’s newest sheet."]
        }
    }
}

extension HTML.FormField {
    /// Asks for an account.
    static func account(_ name: String = "account") -> HTML.FormField {
        .init(name, "Account", hint: "A name, or a number such as A17.")
    }
}
