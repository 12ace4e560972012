/// Lengths of time in words, as people say them to each other.
package enum Lapse {
    /// In the largest unit of which there are two or more: `90 s`, `35 min`, `2 h`, `3 days`.
    package static func words(milliseconds: UInt64) -> String {
        let seconds = milliseconds / 1_000
        if seconds < 120 { return "\(seconds) s" }
        let minutes = seconds / 60
        if minutes < 120 { return "\(minutes) min" }
        let hours = minutes / 60
        return hours < 48 ? "\(hours) h" : "\(hours / 24) days"
    }
}
