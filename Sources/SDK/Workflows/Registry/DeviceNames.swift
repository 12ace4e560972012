import Client
import Intake
import Primitives

/// An owner's own ids and serial numbers of devices, which the chain knows by their hashes.
package struct DeviceNames {
    typealias Entry = (name: ExternalID, serial: String?)

    private var names: [Entry] = []
    private var byHash: [AccountID: [Digest: Entry]] = [:]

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

    mutating func entry(for device: V1.Device) -> Entry? {
        let owner = device.owner
        if byHash[owner] == nil {
            byHash[owner] = Dictionary(
                names.map { (DeviceNaming.hash(of: $0.name, owner: owner), $0) },
                uniquingKeysWith: { first, _ in first })
        }
        return device.externalIdHash.flatMap { byHash[owner]?[$0] }
    }
}
