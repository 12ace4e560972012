package import PortalCore
package import PortalImports
import Primitives

extension JobService {
    /// Erases the portal's copies of devices' private data. Any upload of their owner may mention
    /// them, in any spelling, so all of these go.
    ///
    /// - Returns: false if an upload is still being recorded, and must be erased later.
    package func erase(
        _ devices: [HostNode.Device], withUploads: Bool = true
    ) async throws -> Bool {
        guard !devices.isEmpty else { return true }
        var isComplete = true
        for device in devices { try await context.store.eraseName(of: device) }
        for owner in Set(devices.map(\.owner)) where withUploads {
            let (ended, isBusy) = try await context.store.eraseUploads(of: owner)
            for id in ended { files.remove(job: id) }
            if isBusy { isComplete = false }
        }
        reader.forgetPreviews()
        if isComplete { try await context.store.removeTraces() }
        return isComplete
    }
}
