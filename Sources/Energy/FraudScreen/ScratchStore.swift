/// Space outside memory for the data that grows with a fleet's history.
package protocol ScratchStore: AnyObject {
    var byteCount: Int { get }

    func append(_ bytes: UnsafeRawBufferPointer) throws

    /// Fills `bytes` from the data of a single call of ``append(_:)``.
    func read(into bytes: UnsafeMutableRawBufferPointer, at offset: Int) throws

    /// Drops all that was appended since the store had this size.
    func truncate(to byteCount: Int) throws
}

/// The location of an array in a ``ScratchStore``.
struct StoredArray<Element: BitwiseCopyable> {
    private let offset: Int
    let count: Int

    init(_ elements: [Element], in store: any ScratchStore) throws {
        offset = store.byteCount
        count = elements.count
        try elements.withUnsafeBytes { try store.append($0) }
    }

    func read(from store: any ScratchStore) throws -> [Element] {
        try read(0..<count, from: store)
    }

    func read(_ indices: Range<Int>, from store: any ScratchStore) throws -> [Element] {
        guard !indices.isEmpty else { return [] }
        precondition(indices.lowerBound >= 0 && indices.upperBound <= count)
        let start: Int = offset + indices.lowerBound * MemoryLayout<Element>.stride
        return try Array(unsafeUninitializedCapacity: indices.count) { buffer, initialized in
            let bytes: UnsafeMutableRawBufferPointer = .init(
                start: buffer.baseAddress, count: indices.count * MemoryLayout<Element>.stride)
            try store.read(into: bytes, at: start)
            initialized = indices.count
        }
    }
}
