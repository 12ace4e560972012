import Foundation
import Testing

/// Answers as they were written down, by the address that was asked.
///
/// With DREC_RECORD in the environment a test writes them down anew instead of comparing: for
/// answers that are meant to change, and for new ones.
struct Recording {
    private static let mark = "==== "
    private let path: String
    private let known: [String: String]
    private var heard: [(address: String, answer: String)] = []

    init(_ name: String) throws {
        path =
            URL(fileURLWithPath: #filePath).deletingLastPathComponent()
            .appending(path: "Recorded/\(name).txt").path
        let text = (try? String(contentsOfFile: path, encoding: .utf8)) ?? ""
        var known: [String: String] = [:]
        for part in ("\n" + text).components(separatedBy: "\n" + Recording.mark).dropFirst() {
            let end = part.firstIndex(of: "\n") ?? part.endIndex
            known[String(part[..<end])] = String(part[end...].dropFirst())
        }
        self.known = known
    }

    mutating func hear(_ answer: String, at address: String) {
        heard.append((address, answer))
    }

    /// That all is as it was written down, and that nothing is missing.
    func compare() throws {
        if ProcessInfo.processInfo.environment["DREC_RECORD"] != nil {
            let text = heard.map { "\(Recording.mark)\($0.address)\n\($0.answer)" }
                .joined(separator: "\n")
            try Data(text.utf8).write(to: URL(fileURLWithPath: path))
            return
        }
        for (address, answer) in heard {
            guard let before = known[address] else {
                Issue.record("\(address) is not written down")
                continue
            }
            guard before != answer else { continue }
            let start = zip(before, answer).prefix { $0 == $1 }.count
            func near(_ text: String) -> Substring {
                text.dropFirst(max(0, start - 80)).prefix(240)
            }
            Issue.record(
                "\(address) was:\n\(near(before))\nand is:\n\(near(answer))")
        }
        let gone = Set(known.keys).subtracting(heard.map(\.address))
        #expect(gone.isEmpty, "nobody asked")
    }
}
