import Foundation
package import Primitives

extension Encodable {
    /// Members that are nil are left out.
    package func canonicalJSON() throws -> CanonicalJSON {
        try CanonicalJSON(parsing: Array(JSONEncoder().encode(self)), limit: .max)
    }
}
