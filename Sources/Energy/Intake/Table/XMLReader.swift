import CExpat

/// Reads a document element by element, without holding it in memory.
///
/// By Expat, which has no network, opens no file, and refuses entities that grow without end.
final class XMLReader {
    /// An element that begins, with its attributes.
    var begin: (String, [String: String]) -> Void = { _, _ in }
    /// An element that ends.
    var end: (String) -> Void = { _ in }
    /// Text between elements, in pieces.
    var text: (String) -> Void = { _ in }

    private var isStopped = false
    private var failure: IntakeError?
    private var parser: XML_Parser?

    /// The line of the current element.
    var line: Int { parser.map { Int(XML_GetCurrentLineNumber($0)) } ?? 0 }

    /// No more elements are wanted; the reading ends as if the document did, or with an error.
    func stop(throwing error: IntakeError? = nil) {
        isStopped = true
        failure = error
    }

    /// - Returns: false where the bytes are no XML.
    func read(_ stream: some ByteStream) throws(IntakeError) -> Bool {
        guard let parser = XML_ParserCreate(nil) else { return false }
        self.parser = parser
        defer {
            self.parser = nil
            XML_ParserFree(parser)
            // Handlers refer to their reader, which would keep them and their file for ever.
            text = { _ in }
            end = { _ in }
        }
        XML_SetUserData(parser, Unmanaged.passUnretained(self).toOpaque())
        XML_SetElementHandler(
            parser,
            { reader, name, attributes in
                guard let name, let reader = XMLReader.at(reader), !reader.isStopped else { return }
                reader.begin(XMLReader.local(name), XMLReader.table(attributes))
            },
            { reader, name in
                guard let name, let reader = XMLReader.at(reader), !reader.isStopped else { return }
                reader.end(XMLReader.local(name))
            })
        XML_SetCharacterDataHandler(parser) { reader, text, count in
            guard let text, let reader = XMLReader.at(reader), !reader.isStopped else { return }
            let bytes = UnsafeRawBufferPointer(start: text, count: Int(count))
            reader.text(String(decoding: bytes, as: UTF8.self))
        }
        while !isStopped {
            let chunk = try stream.read()
            let status = chunk.withUnsafeBytes { bytes in
                XML_Parse(
                    parser, bytes.baseAddress?.assumingMemoryBound(to: CChar.self),
                    Int32(bytes.count), bytes.isEmpty ? 1 : 0)
            }
            guard status == XML_STATUS_OK else { return false }
            if chunk.isEmpty { break }
        }
        if let failure { throw failure }
        return true
    }

    private static func at(_ pointer: UnsafeMutableRawPointer?) -> XMLReader? {
        pointer.map { Unmanaged<XMLReader>.fromOpaque($0).takeUnretainedValue() }
    }

    /// Some programs write `x:row` for `row`.
    private static func local(_ name: UnsafePointer<CChar>) -> String {
        let name = String(cString: name)
        guard let colon = name.utf8.lastIndex(of: UInt8(ascii: ":")) else { return name }
        return String(name[name.utf8.index(after: colon)...])
    }

    /// Names and values come in turn, with a null behind the last.
    private static func table(
        _ attributes: UnsafeMutablePointer<UnsafePointer<CChar>?>?
    ) -> [String: String] {
        var table: [String: String] = [:]
        guard var next = attributes else { return table }
        while let name = next[0], let value = next[1] {
            table[String(cString: name)] = String(cString: value)
            next += 2
        }
        return table
    }
}
