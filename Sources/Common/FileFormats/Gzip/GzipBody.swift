import CMinizip

/// Decompresses a request's body or a page within a limit.
package enum GzipBody {
    /// The reason why a body is refused.
    package enum Problem: Error { case damaged, tooLarge }

    private static let chunkBytes: Int = 32_768
    /// zlib's code for the largest window with a gzip header.
    static let format: Int32 = 15 + 16

    /// - Parameter isStrict: takes only one member without optional header fields. Readers
    ///   disagree about anything else: DuckDB decodes a header's file name as data.
    package static func expand(_ bytes: [UInt8], limit: Int, isStrict: Bool = false) throws(Problem)
        -> [UInt8]
    {
        guard bytes.count <= limit else { throw .tooLarge }
        guard !isStrict || bytes.starts(with: [0x1F, 0x8B, 8, 0]) else { throw .damaged }
        var (input, stream): ([UInt8], z_stream) = (bytes, z_stream())
        return try input.withUnsafeMutableBufferPointer { buffer in
            stream.next_in = buffer.baseAddress
            stream.avail_in = UInt32(clamping: buffer.count)
            // zlib requires the stream to stay at one address.
            return withUnsafeMutablePointer(to: &stream) {
                drain($0, limit: limit, isStrict: isStrict)
            }
        }.get()
    }

    private static func drain(_ stream: UnsafeMutablePointer<z_stream>, limit: Int, isStrict: Bool)
        -> Result<
            [UInt8], Problem
        >
    {
        guard
            inflateInit2_(stream, format, ZLIB_VERSION, Int32(MemoryLayout<z_stream>.size)) == Z_OK
        else { return .failure(.damaged) }
        defer { inflateEnd(stream) }
        var output: [UInt8] = []
        var chunk: [UInt8] = Array(repeating: 0, count: chunkBytes)
        while true {
            let status: Int32 = chunk.withUnsafeMutableBufferPointer { buffer in
                stream.pointee.next_out = buffer.baseAddress
                stream.pointee.avail_out = UInt32(chunkBytes)
                return inflate(stream, Z_NO_FLUSH)
            }
            output += chunk.dropLast(Int(stream.pointee.avail_out))
            guard output.count <= limit else { return .failure(.tooLarge) }
            if status == Z_OK { continue }
            guard status == Z_STREAM_END else { return .failure(.damaged) }
            if stream.pointee.avail_in == 0 { return .success(output) }
            guard !isStrict else { return .failure(.damaged) }
            // A body may consist of several gzip members.
            inflateReset(stream)
        }
    }
}
