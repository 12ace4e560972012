import Foundation
import Localization
import Primitives

/// A notification as an RFC 5322 message. It has only ASCII, so every mail server can relay it.
struct MailMessage {
    /// Keeps a line of the subject within the 76 characters that RFC 2047 allows.
    private static let bytesPerWord = 39

    let id: String
    let sender: String
    let recipient: String
    let language: Language
    let subject: Phrase
    /// The sentence before the link.
    let lead: Phrase
    let url: String
    let time: Timestamp

    /// Lines end with LF, as `sendmail` expects.
    var text: String {
        let title = subject.text(in: language)
        let body = "\(title)\n\n\(lead.text(in: language))\n\(url)\n"
        let isASCII = body.allSatisfy(\.isASCII)
        let encoded = Data(body.replacing("\n", with: "\r\n").utf8)
            .base64EncodedString(options: [.lineLength76Characters, .endLineWithLineFeed])
        return """
            From: \(sender)
            To: \(recipient)
            Subject: \(MailMessage.field(title))
            Date: \(date)
            Message-ID:
             <\(id)@\(sender.split(separator: "@").last ?? "")>
            Auto-Submitted: auto-generated
            MIME-Version: 1.0
            Content-Language: \(language.code)
            Content-Type: text/plain; charset=utf-8
            Content-Transfer-Encoding: \(isASCII ? "7bit" : "base64")

            \(isASCII ? body : encoded + "\n")
            """
    }

    /// Printable ASCII as it is, and other text as encoded words that split no character.
    /// A name that looks like an encoded word is encoded too, or readers would decode it.
    private static func field(_ text: String) -> String {
        if text.utf8.allSatisfy({ (0x20...0x7E).contains($0) }), !text.contains("=?") {
            return text
        }
        var words = [Data()]
        for scalar in text.unicodeScalars {
            if words[words.count - 1].count + scalar.utf8.count > bytesPerWord {
                words.append(Data())
            }
            words[words.count - 1].append(contentsOf: scalar.utf8)
        }
        return words.map { "=?utf-8?B?\($0.base64EncodedString())?=" }.joined(separator: "\n ")
    }

    /// `5 Jan 2026 08:30:00 +0000`, in every language.
    private var date: String {
        let day = CivilDay(time)
        let month = "JanFebMarAprMayJunJulAugSepOctNovDec".dropFirst(3 * (day.month - 1)).prefix(3)
        return "\(day.day) \(month) \(day.year) \(time.description.dropFirst(11).prefix(8)) +0000"
    }
}
