import Primitives

extension ProfileStore {
    private static let erasureKind: String = "profile"

    static func entry(for order: Order) -> String {
        "\(erasureKind) \(order.root.hex) \(order.key.hex) \(order.signature.bytes.hex)"
    }

    /// Erases the profiles that entries of an ``ErasureList`` name.
    package func repeatErasures(_ entries: [String]) async throws {
        let orders: [Order] = ErasureList.ids(of: Self.erasureKind, in: entries).compactMap { ids in
            guard ids.count == 3, let root = Digest(hex: ids[0]), let key = PublicKey(hex: ids[1]),
                let signature = [UInt8](hex: ids[2]).flatMap({ Signature(bytes: $0) })
            else { return nil }
            return Order(root: root, key: key, signature: signature)
        }
        let open: Set<Digest> = Set(try await unordered(among: orders.map(\.root)))
        try await erase(orders.filter { open.contains($0.root) })
    }

    /// An entry for each stored order, including those from before the node kept a list.
    package func erasureEntries() async throws -> [String] {
        try await orders(after: nil, limit: .max).map(Self.entry)
    }
}
