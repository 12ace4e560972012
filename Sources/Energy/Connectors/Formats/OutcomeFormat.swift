import Foundation

/// The way in which a vendor reports success and failure.
struct OutcomeFormat: Sendable {
    enum Step {
        case login, sites, energy
    }

    /// The vendor no longer accepts the captured values.
    struct Expired: Error {
        let code: String
    }

    private enum Meaning: String, CaseIterable {
        case credentials, expired, permission, quota, site, unavailable
    }

    private typealias Texts = [(pointer: JSONPointer, text: String)]

    private static let codeLengthLimit: Int = 8

    private let success: Texts
    private let code: JSONPointer?
    private var meanings: [String: Meaning] = [:]
    /// Parts of messages, for vendors that use one code for several failures.
    private var messages: [(parts: Texts, meaning: Meaning)] = []

    init(success: DescriptionValue, errors: DescriptionValue) throws {
        self.success = try success.optional.map(Self.texts) ?? []
        try errors.optional?.allow(["at"] + Meaning.allCases.map(\.rawValue))
        code = try errors["at"].optional?.pointer()
        for meaning: Meaning in Meaning.allCases {
            for entry: DescriptionValue in try errors[meaning.rawValue].optional?.elements() ?? [] {
                if entry.kind == .object {
                    let parts: Texts = try Self.texts(entry)
                    guard !parts.isEmpty, parts.allSatisfy({ !$0.text.isEmpty }) else {
                        throw entry.expected("a pointer with a part of the message")
                    }
                    messages.append((parts, meaning))
                    continue
                }
                let text: String = try entry.scalar()
                if !text.hasPrefix("HTTP ") { _ = try errors["at"].pointer() }
                guard meanings.updateValue(meaning, forKey: text) == nil else {
                    throw entry.problem("appears twice")
                }
            }
        }
    }

    /// The body of a successful response.
    ///
    /// - Throws: ``VendorFailure`` or ``Expired``.
    func read(
        _ bytes: [UInt8], status: Int, step: Step, retryAfter: UInt64? = nil, secrets: [String] = []
    ) throws -> VendorJSON {
        guard status / 100 != 3 else { throw VendorFailure.invalidResponse(code: "redirect") }
        let body: VendorJSON? = try? VendorJSON(bytes)
        let own: String = body?[code]?.text ?? ""
        let isOK: Bool = status == 200 || status == 201
        if isOK, meanings[own] == nil, let body,
            success.allSatisfy({ body[$0.pointer]?.text == $0.text })
        {
            return body
        }
        let isSafe: Bool =
            (1...Self.codeLengthLimit).contains(own.utf8.count) && own.isName
            && own.count(where: \.isLetter) <= 1 && !secrets.contains { own.contains($0) }
        let general: String = !isOK ? "HTTP \(status)" : body == nil ? "not JSON" : "no success"
        let label: String =
            isSafe || meanings[own] != nil ? (isOK ? "" : "\(general), ") + "code \(own)" : general
        let described: Meaning? = meaning(ofMessageIn: body) ?? meanings[own]
        switch described ?? meanings["HTTP \(status)"]
            ?? Self.meaning(of: status, step: step, isJSON: body != nil)
        {
        case .quota: throw VendorFailure.quota(retryAfterSeconds: retryAfter)
        case .unavailable,
            .expired where step == .login && status >= 500:
            throw VendorFailure.unavailable(code: label, retryAfterSeconds: retryAfter)
        case .expired where step != .login: throw Expired(code: label)
        case .site where step == .energy: throw VendorFailure.site(code: label)
        case .permission where step != .login, .site where step == .sites && described != nil:
            throw VendorFailure.permission(code: label)
        case .credentials, .expired, .permission, .site:
            throw VendorFailure.credentials(code: label)
        // Vendors lock accounts, so a login that is refused for an unknown reason is not repeated.
        case nil where step == .login && !own.isEmpty: throw VendorFailure.credentials(code: label)
        case nil: throw VendorFailure.invalidResponse(code: label)
        }
    }

    private static func texts(_ object: DescriptionValue) throws -> Texts {
        try object.members().map { name, value in
            guard let pointer: JSONPointer = JSONPointer(name) else {
                throw object.expected("JSON Pointers as names")
            }
            return (pointer, try value.scalar())
        }
    }

    private func meaning(ofMessageIn body: VendorJSON?) -> Meaning? {
        messages.first { message in
            message.parts.allSatisfy { part in
                let text: String = body?[part.pointer]?.text ?? ""
                return text.lowercased().contains(part.text.lowercased())
            }
        }?.meaning
    }

    /// A firewall's or proxy's page says nothing about an account or site.
    private static func meaning(of status: Int, step: Step, isJSON: Bool) -> Meaning? {
        switch status {
        case 401: .expired
        case 403 where isJSON, 404 where isJSON && step == .energy: .site
        case 429: .quota
        case 408, 500...: .unavailable
        default: nil
        }
    }
}
