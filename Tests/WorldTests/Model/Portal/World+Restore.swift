import Foundation

extension World {
    /// The member loses its disk just after a backup, and is restored. Its users renew access.
    ///
    /// The record of votes is kept: with a single authority, any later block would be lost.
    func restore() throws -> Bool {
        guard let portal else { return false }
        try runRoutines()
        try writeSettings(portal)
        let files = FileManager.default
        let member = try portal.running.restart {
            try demand("node backup @backup --config @portal.json --keys @backup-keys")
            try files.moveItem(atPath: folder + "/node", toPath: folder + "/lost")
            try demand("node restore @backup --keys @backup-keys --to @node")
            for name in try files.contentsOfDirectory(atPath: folder + "/lost")
            where name.hasPrefix("safety.sqlite") {
                try files.moveItem(
                    atPath: "\(folder)/lost/\(name)", toPath: "\(folder)/node/\(name)")
            }
            for name in ["lost", "backup"] { try files.removeItem(atPath: "\(folder)/\(name)") }
        }
        guard let restored = member.portal else { throw WorldError("the portal is gone") }
        portal.running = restored
        port = member.port
        connection = try Connection(port: port)
        let found = try observe()
        require(
            found.readings == seen.readings && found.lots == seen.lots, .recovery,
            "a restore changed the ledger")
        try runRoutines()
        try renewAccess(portal)
        try runRoutines()
        for sale in sales where !sale.invoices.isEmpty && !hasSuspendedParty(sale) {
            try reconcile(sale)
        }
        try closeBooks()
        return true
    }

    private func demand(_ line: String) throws {
        let outcome = try execute(line)
        guard outcome.isAccepted else { throw WorldError("\(line): \(outcome.text)") }
    }
}
