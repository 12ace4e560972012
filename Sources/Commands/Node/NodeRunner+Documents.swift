import Client
import Custody
import Node
import Registry

extension DocumentSettings {
    /// Photos are re-encoded in a child process of this program.
    init(_ configuration: NodeConfiguration) throws {
        let path: String = NodeFiles.documents(configuration.data)
        let store: DocumentStore
        do {
            store = try DocumentStore(path: path, quota: configuration.documents)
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

extension SettingReader {
    mutating func documentQuota() -> DocumentStore.Quota {
        var quota: DocumentStore.Quota = DocumentStore.Quota()
        let (unit, bounds): (Int, ClosedRange<Int>) = (1_000_000, 1...1_000_000)
        quota.publicBytes =
            unit
            * number("documents.publicMegabytes", in: bounds, default: quota.publicBytes / unit)
        quota.privateBytes =
            unit
            * number("documents.privateMegabytes", in: bounds, default: quota.privateBytes / unit)
        quota.uploadsPerDay = number("documents.perDay", in: bounds, default: quota.uploadsPerDay)
        return quota
    }
}
