package import OffChainStore

/// The parts that a node needs to hold documents.
package struct DocumentSettings: Sendable {
    /// Decodes a photo and encodes its pixels again; nil if it is not a valid photo.
    package typealias EncodePhoto =
        @Sendable (_ photo: [UInt8], _ isSmall: Bool) async throws -> [UInt8]?

    let store: DocumentStore
    let encodePhoto: EncodePhoto

    package init(store: DocumentStore, encodePhoto: @escaping EncodePhoto) {
        self.store = store
        self.encodePhoto = encodePhoto
    }
}
