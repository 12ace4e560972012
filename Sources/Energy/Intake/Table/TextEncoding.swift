/// How a file writes its letters.
enum TextEncoding: Equatable {
    /// With or without a mark; fields that are no UTF-8 are read as Windows-1252.
    case utf8
    case utf16(isBigEndian: Bool)
    case codePage(CodePage)

    /// By the first bytes of a file: the mark, or every second byte being zero as in Latin text.
    init(start bytes: [UInt8]) {
        let sample = bytes.prefix(512)
        let most = sample.count / 2 * 3 / 4
        let areZeros: [Bool] = [0, 1].map { parity in
            sample.indices.count { $0 % 2 == parity && sample[$0] == 0 } > most
        }
        if bytes.starts(with: [0xFF, 0xFE]) || bytes.starts(with: [0xFE, 0xFF]) {
            self = .utf16(isBigEndian: bytes[0] == 0xFE)
        } else if most > 0, areZeros[0] != areZeros[1] {
            self = .utf16(isBigEndian: areZeros[0])
        } else {
            self = CodePage(start: bytes).map(Self.codePage) ?? .utf8
        }
    }

    /// Windows-1252 as the Encoding Standard has it: every byte is a character.
    static func windows1252(_ bytes: some Sequence<UInt8>) -> String {
        let units: [UInt16] = bytes.map {
            (0x80..<0xA0).contains($0) ? high1252[Int($0 - 0x80)] : UInt16($0)
        }
        return String(decoding: units, as: UTF16.self)
    }

    /// What stands at 0x80 to 0x9F.
    private static let high1252: [UInt16] = [
        0x20AC, 0x81, 0x201A, 0x192, 0x201E, 0x2026, 0x2020, 0x2021, 0x2C6, 0x2030, 0x160, 0x2039,
        0x152, 0x8D, 0x17D, 0x8F, 0x90, 0x2018, 0x2019, 0x201C, 0x201D, 0x2022, 0x2013, 0x2014,
        0x2DC, 0x2122, 0x161, 0x203A, 0x153, 0x9D, 0x17E, 0x178,
    ]
}

/// Turns text into UTF-8 as it comes.
struct Transcoder {
    private let encoding: TextEncoding
    private var isAtStart = true
    /// A byte, or half of a pair of surrogates, that waits for the rest.
    private var rest: [UInt8] = []

    init(_ encoding: TextEncoding) { self.encoding = encoding }

    mutating func utf8(_ chunk: [UInt8], isEnd: Bool) -> [UInt8] {
        switch encoding {
        case .utf8: return chunk
        case .utf16(let isBigEndian):
            return fromUTF16(rest + chunk, isBigEndian: isBigEndian, isEnd: isEnd)
        case .codePage(let page):
            let converted: (bytes: [UInt8], rest: [UInt8]) = page.utf8(rest + chunk)
            rest = converted.rest
            return isEnd ? converted.bytes + rest : converted.bytes
        }
    }

    private mutating func fromUTF16(_ bytes: [UInt8], isBigEndian: Bool, isEnd: Bool) -> [UInt8] {
        var units: [UInt16] = []
        units.reserveCapacity(bytes.count / 2)
        for index in stride(from: 0, to: bytes.count - 1, by: 2) {
            let (first, second) = (UInt16(bytes[index]), UInt16(bytes[index + 1]))
            units.append(isBigEndian ? first << 8 | second : second << 8 | first)
        }
        var kept = bytes.count % 2
        if !isEnd, let last = units.last, UTF16.isLeadSurrogate(last) {
            units.removeLast()
            kept += 2
        }
        rest = Array(bytes.suffix(kept))
        if isAtStart, let first = units.first {
            isAtStart = false
            if first == 0xFEFF { units.removeFirst() }
        }
        return Array(String(decoding: units, as: UTF16.self).utf8)
    }
}
