/// Reads the pages of a file of ``ParquetWriter`` in their order, without its footer.
package struct ParquetReader {
    struct Page {
        let header: PageHeader
        let compressed: [UInt8]
        let content: [UInt8]
    }

    let read: (_ offset: Int, _ count: Int) throws -> [UInt8]
    private var offset: Int = ParquetWriter.magic.count

    /// - Parameter read: returns fewer bytes only at the file's end.
    package init(read: @escaping (_ offset: Int, _ count: Int) throws -> [UInt8]) {
        self.read = read
    }

    /// The next row group of a file whose columns are all numbers or times, without nulls.
    package mutating func nextGroup(columns: Int) throws -> [[Int64]] {
        var group: [[Int64]] = []
        for _ in 0..<columns {
            let page: Page = try page(at: offset)
            offset += page.header.bytes.count + page.compressed.count
            group.append(
                try DeltaEncoding.values(
                    in: page.content, count: group.first?.count ?? page.header.rows))
        }
        return group
    }

    func page(at offset: Int) throws -> Page {
        let header: PageHeader = try PageHeader(startOf: read(offset, PageHeader.byteLimit))
        let compressed: [UInt8] = try read(offset + header.bytes.count, header.compressedSize)
        guard
            let content = try? GzipBody.expand(
                compressed, limit: max(header.size, compressed.count), isStrict: true)
        else { throw ParquetError.layout }
        return Page(header: header, compressed: compressed, content: content)
    }
}
