import Foundation

extension String {
    /// Trimmed, with spaces in place of control characters such as pasted tabs and line breaks.
    package var singleLine: String {
        let line = unicodeScalars.map {
            $0.properties.generalCategory == .control ? " " : Character($0)
        }
        return String(line).trimmingCharacters(in: .whitespacesAndNewlines)
    }
}
