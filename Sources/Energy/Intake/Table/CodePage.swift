import Glibc

/// An encoding that Windows uses outside western Europe and the Americas.
enum CodePage: String, CaseIterable {
    case centralEuropean = "CP1250"
    case cyrillic = "CP1251"
    case japanese = "CP932"
    case korean = "CP949"
    case chinese = "GBK"

    /// A file does not name its code page, so this is the one that gives the most known words.
    /// Nil unless it gives more than Windows-1252.
    init?(start bytes: [UInt8]) {
        // No character of two bytes contains one below 0x40.
        let words: [[UInt8]] = bytes.prefix(2_048).split { $0 < 0x40 }
            .filter { String(validating: $0, as: UTF8.self) == nil }.prefix(40).map(Array.init)
        let flows: [Vocabulary] = [.plainConsumption, .purchase, .outflow]
        func known(_ decode: ([UInt8]) -> String) -> Int {
            words.map { ColumnName([decode($0)]) }.count { word in
                word.has(ColumnName.date) || flows.contains { $0.matches(word.folded) }
            }
        }
        let scores: [Int] = Self.allCases.map { page in
            known { String(decoding: page.utf8($0).bytes, as: UTF8.self) }
        }
        guard let best = scores.max(), best > known({ TextEncoding.windows1252($0) }),
            let place = scores.firstIndex(of: best)
        else { return nil }
        self = Self.allCases[place]
    }

    /// Invalid bytes become question marks.
    ///
    /// - Returns: also the start of a character that continues in the next chunk.
    func utf8(_ chunk: [UInt8]) -> (bytes: [UInt8], rest: [UInt8]) {
        guard let converter = iconv_open("UTF-8", rawValue), Int(bitPattern: converter) != -1 else {
            return (chunk, [])
        }
        defer { iconv_close(converter) }
        var input: [CChar] = chunk.map { CChar(truncatingIfNeeded: $0) }
        var output: [CChar] = Array(repeating: 0, count: chunk.count * 3)
        var unread: Int = input.count
        var free: Int = output.count
        input.withUnsafeMutableBufferPointer { input in
            output.withUnsafeMutableBufferPointer { output in
                var source: UnsafeMutablePointer<CChar>? = input.baseAddress
                var target: UnsafeMutablePointer<CChar>? = output.baseAddress
                while unread > 0, iconv(converter, &source, &unread, &target, &free) == -1,
                    errno == EILSEQ, unread > 0
                {
                    source?.pointee = CChar(UInt8(ascii: "?"))
                }
            }
        }
        let bytes: [UInt8] = output.dropLast(free).map { UInt8(truncatingIfNeeded: $0) }
        return (bytes, Array(chunk.suffix(unread)))
    }
}
