/// Reduces English text to the stems by which it is found.
enum SearchTerms {
    /// Runs of ASCII letters and digits, in lower case.
    static func words(in text: String) -> [String] {
        text.lowercased().utf8.split { ($0 < 0x61 || $0 > 0x7A) && ($0 < 0x30 || $0 > 0x39) }
            .map { String(Substring($0)) }
    }

    static func stems(in text: String) -> [String] { words(in: text).compactMap(stem) }

    /// Nil for a word that says nothing about the subject.
    static func stem(_ word: String) -> String? {
        guard word.utf8.count > 1, !fillers.contains(word) else { return nil }
        var stem: String = irregular[word] ?? word
        for step in endings {
            guard let (ending, replacement) = step.first(where: { stem.hasSuffix($0.key) }),
                stem.count - ending.count + replacement.count >= 3
            else { continue }
            stem = stem.dropLast(ending.count) + replacement
        }
        let last: Character? = stem.last
        if stem.count > 3, last?.isLetter == true, stem.dropLast().last == last {
            stem.removeLast()
        }
        return stem
    }

    /// The stems of other words for the same thing.
    static func synonyms(of stem: String) -> [String] {
        synonymGroups.filter { $0.contains(stem) }.joined().filter { $0 != stem }
    }

    /// Each step replaces at most one ending.
    private static let endings: [KeyValuePairs<String, String>] = [
        ["ies": "y", "ss": "ss", "us": "us", "s": ""],
        [
            "ification": "ify", "ied": "y", "eed": "eed", "ed": "", "ing": "", "ically": "",
            "ly": "", "ation": "", "tion": "t", "ment": "", "val": "v", "sal": "s",
        ],
        ["ate": "", "at": "", "e": ""],
    ]

    private static let irregular: [String: String] = [
        "bought": "buy", "sold": "sell", "paid": "pay", "sent": "send", "lost": "lose",
        "stolen": "steal", "stole": "steal", "frozen": "freeze", "forgot": "forget",
        "forgotten": "forget", "redemption": "redeem", "redemptions": "redeem",
        "registration": "register", "submission": "submit", "suspension": "suspend",
        "withdrawn": "withdraw", "recovery": "recover", "broken": "break", "broke": "break",
        "https": "tls",
    ]

    private static let fillers: Set<String> = Set(
        words(
            in: """
                about am an and any are as at be been but by can could did do does for from get \
                got had has have how if in into is it its make me mean means my of on or our \
                please should so some that the their them then there these they this to up us \
                want was we were what when where which who why will with would you your
                """))

    /// Everyday words beside the manual's terms.
    private static let synonymGroups: [[String]] = [
        "submit upload send import", "issue mint", "transfer trade give", "buy purchase",
        "sell sale", "certificate rec drec credit", "device plant panel installation",
        "correct fix mistake wrong typo", "refused rejected error", "remove delete erase revoke",
        "register add create", "people colleague user staff employee person", "invite add",
        "password login", "lose forget", "verify check genuine real", "proof prove",
        "false fake fraud invented", "price cost fee", "upgrade update", "backup back",
        "node server", "stall stuck stop halt", "damaged corrupt broken", "mail email",
        "notify alert", "excel spreadsheet xlsx", "container docker", "tls ssl",
        "twice double duplicate", "replace swap change", "cancel undo withdraw",
        "emission carbon co2 scope", "performance speed fast slow", "vendor inverter",
        "future advance forward", "export download", "redeem retire", "bulk many batch",
    ].map(stems)
}
