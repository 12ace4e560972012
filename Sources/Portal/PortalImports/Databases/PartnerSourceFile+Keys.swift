package import Client
import Ledger
package import PortalCore
package import Primitives
import Wire

extension PartnerSourceFile {
    /// If the command is killed before the ledger has the key, the source fails visibly after this.
    private static let keyTimeoutSeconds: UInt64 = 600

    /// Stores a source, and gives it a metering key of its own.
    ///
    /// - Parameter since: earlier readings are skipped.
    /// - Returns: the key's transaction, if it is not final yet.
    package func add(
        _ new: PartnerSource, since: Timestamp, by signer: Signer, _ context: PortalContext
    ) async throws -> String? {
        var state: PartnerSource.State = PartnerSource.State()
        if since.rawValue > 0 { state.since = since.rawValue + new.lateSeconds }
        // The node reads the list at any time, and must not sign before the key is valid.
        state.next = context.clock.seconds + Self.keyTimeoutSeconds
        try await context.store.keep(state, ofSource: new.name)
        do {
            let transaction: String? = try await context.keys.issue(
                .metering, at: PartnerSource.place, by: signer, channel: .cli
            ) { key in
                var source: PartnerSource = new
                source.take(key)
                try await context.store.noteKey(of: source)
                try await change { $0.append(source) }
            }
            if transaction == nil { state.next = 0 }
            try await context.store.keep(state, ofSource: new.name)
            return transaction
        } catch let failure as ClientFailure {
            // The key was refused or never sent.
            try await forget(new.name, context)
            throw failure
        }
    }

    /// Revokes a source's key, and removes the source.
    package func remove(_ source: PartnerSource, by signer: Signer, _ context: PortalContext)
        async throws
    {
        if let key = source.key { try await context.keys.revoke(key, by: signer, channel: .cli) }
        try await forget(source.name, context)
    }

    private func forget(_ name: String, _ context: PortalContext) async throws {
        try await change { $0.removeAll { $0.name == name } }
        try await context.store.forget(source: name)
    }
}
