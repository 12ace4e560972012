import Client
import FairShares
import NodeRuntime
import OffChainStore
import PortalCore

extension DocumentSettings {
    /// Photos are re-encoded in a child process of this program.
    init(_ configuration: NodeConfiguration, _ shares: ShareBook, _ erasures: ErasureList) throws {
        let path: String = NodeFiles.documents(configuration.data)
        let store: DocumentStore
        do {
            store = try DocumentStore(path: path, shares: shares, erasures: erasures)
        } catch {
            throw ClientFailure.failed("\(path): \(error)")
        }
        self.init(store: store) { photo, isSmall in
            do { return try await PhotoEncoder.encode(photo, isSmall: isSmall) } catch ClientFailure
                .refused
            { return nil }
        }
    }
}
