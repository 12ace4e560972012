import Foundation
import GRDB
import Primitives

/// Keeps the position of the check for damage, which takes days on a large chain. It is in the
/// chain's own file, so that it also fits a restored copy.
extension ChainStore {
    private static let positionName: String = "check"

    /// The check that was saved last, or a new one.
    package func savedCheck() async throws -> ChainCheck {
        let text: Data? = try await read { try $0.db.meta(Self.positionName) }
        var check: ChainCheck = .init()
        if let text, let place = ChainCheck.Place(String(decoding: text, as: UTF8.self)) {
            check.place = place
        }
        return check
    }

    /// Does nothing while blocks are being written, which a failure here must not undo.
    package func save(_ check: ChainCheck) async throws {
        try await pool.writeWithoutTransaction { db in
            guard !db.isInsideTransaction else { return }
            try db.setMeta(Self.positionName, Data(check.place.text.utf8))
        }
    }
}

extension ChainCheck.Place {
    /// The short parts are repeated from their start.
    fileprivate var text: String {
        switch self {
        case .buckets, .end: ""
        case .leaves(let last): "leaves \(Array(last).hex)"
        case .leafCount: "leaves ff"
        case .blocks(let last): "blocks \(last)"
        case .entries(let first): "entries \(first)"
        case .logRoot: "root 0"
        case .devices(let last): "devices \(last)"
        case .series, .totals: "devices \(Int64.max)"
        }
    }

    fileprivate init?(_ text: String) {
        let words: [String] = text.components(separatedBy: " ")
        guard words.count == 2 else { return nil }
        let place: Self? =
            switch words[0] {
            case "leaves": [UInt8](hex: words[1]).map { .leaves(after: Data($0)) }
            case "blocks": UInt64(words[1]).map { .blocks(after: $0) }
            case "entries": UInt64(words[1]).map { .entries(from: $0) }
            case "root": .logRoot
            case "devices": Int64(words[1]).map { .devices(after: $0) }
            default: nil
            }
        guard let place else { return nil }
        self = place
    }
}
