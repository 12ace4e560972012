import CMinizip

extension GzipBody {
    /// Compresses at zlib's fastest level. Nil only if memory is short.
    package static func compress(_ bytes: [UInt8]) -> [UInt8]? {
        var (input, state): ([UInt8], z_stream) = (bytes, z_stream())
        return withUnsafeMutablePointer(to: &state) { stream in
            guard
                deflateInit2_(
                    stream, Z_BEST_SPEED, Z_DEFLATED, format, 8, Z_DEFAULT_STRATEGY, ZLIB_VERSION,
                    Int32(MemoryLayout<z_stream>.size)) == Z_OK
            else { return nil }
            defer { deflateEnd(stream) }
            var output: [UInt8] = Array(
                repeating: 0, count: Int(deflateBound(stream, UInt(bytes.count))))
            let status: Int32 = input.withUnsafeMutableBufferPointer { source in
                output.withUnsafeMutableBufferPointer { target in
                    stream.pointee.next_in = source.baseAddress
                    stream.pointee.avail_in = UInt32(source.count)
                    stream.pointee.next_out = target.baseAddress
                    stream.pointee.avail_out = UInt32(target.count)
                    return deflate(stream, Z_FINISH)
                }
            }
            return status == Z_STREAM_END
                ? Array(output.prefix(Int(stream.pointee.total_out))) : nil
        }
    }
}
