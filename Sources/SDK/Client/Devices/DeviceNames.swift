package import Intake
package import Primitives

/// An owner's own ids and serial numbers of devices, which the chain knows by their hashes.
package struct DeviceNames {
    package typealias Entry = (name: ExternalID, serial: String?)

    private static let missingKey: ClientFailure = .refused(
        "The devices' names are private. Give --key of their owner, or leave out --devices.")

    private var names: [Entry] = []

    /// - Throws: where a row of the table cannot be read.
    package init(_ path: String) throws {
        var rows = try RowFile.devices(try TableFile(path: path), batchSize: 1_000)
        while let batch = try rows.nextBatch() {
            for row in batch {
                switch row {
                case .success(let row): names.append((row.externalID, row.meterSerial))
                case .failure(let problem):
                    throw ClientFailure.failed("\(path), line \(problem.line): \(problem)")
                }
            }
        }
    }

    /// - Throws: if a device's name is hidden from the client.
    package func entries(for devices: some Collection<V1.Device>, _ client: NodeClient) async throws
        -> [DeviceID: Entry]
    {
        let hidden: Set<AccountID> = .init(
            devices.filter { $0.externalIdHash.map(DeviceNaming.isPlain) == false }.map(\.owner))
        guard hidden.isEmpty || client.nameAccess != nil else { throw Self.missingKey }
        let plain: Set<AccountID> = Set(devices.map(\.owner)).subtracting(hidden)
        let namings: [DeviceNaming] =
            try await client.namings(of: hidden.sorted()) + plain.map(DeviceNaming.init(plainOf:))
        var byHash: [Digest: Entry] = [:]
        for naming in namings {
            if let obstacle = naming.obstacle {
                throw obstacle.isRefusal ? Self.missingKey : obstacle
            }
            for entry in names.reversed() {
                for hash in naming.hashes(of: entry.name) { byHash[hash] = entry }
            }
        }
        return devices.reduce(into: [:]) { $0[$1.id] = $1.externalIdHash.flatMap { byHash[$0] } }
    }
}
