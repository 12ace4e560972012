@testable import FraudScreen

/// A store without a file.
final class MemoryStore: ScratchStore {
    private var stored: [UInt8] = []

    var byteCount: Int { stored.count }

    func append(_ bytes: UnsafeRawBufferPointer) { stored.append(contentsOf: bytes) }

    func read(into bytes: UnsafeMutableRawBufferPointer, at offset: Int) {
        stored[offset..<offset + bytes.count].withUnsafeBytes { bytes.copyMemory(from: $0) }
    }

    func truncate(to byteCount: Int) { stored.removeLast(stored.count - byteCount) }
}

extension Screening {
    /// The results of all devices, in their order.
    static func results(of devices: [ScreenedDevice], irradiance: [IrradiancePoint] = []) throws
        -> [QuarterResult]
    {
        let fleet = StoredFleet(store: MemoryStore())
        for device in devices { try fleet.append(device) }
        var screening = try Screening(fleet, irradiance: irradiance)
        var results: [QuarterResult] = []
        while let quarters = try screening.nextDevice() { results += quarters }
        return results
    }
}
