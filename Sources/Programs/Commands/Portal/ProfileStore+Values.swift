import Client
import Foundation
import Ledger
import OffChainStore
import Primitives

extension ProfileStore {
    private struct Stored: Decodable {
        /// Each has a salt, a name and a value.
        let fields: [[String]]
    }

    /// The values of each profile by their names: none if it is erased, nil if it is unknown.
    ///
    /// Profiles are checked before they are stored, so their roots are not computed again.
    func values(of roots: [Digest]) async throws -> [[String: String]?] {
        try await lookUp(roots).map { found in
            guard let json = found.json else { return found.order == nil ? nil : [:] }
            let stored: Stored? = try? CanonicalJSON(parsing: Array(json), limit: Profile.byteLimit)
                .decoded()
            var values: [String: String] = [:]
            for field in stored?.fields ?? [] where field.count == 3 { values[field[1]] = field[2] }
            return values
        }
    }
}
