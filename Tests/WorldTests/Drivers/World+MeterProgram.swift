import Foundation
import Ledger
import Primitives
import Wire

@testable import Client

/// An owner's own program, built on drec's client, since no command carries a meter's signatures.
extension World {
    /// Submits `row` with the meter's signature of `measured`.
    ///
    /// - Returns: the refusal, if any.
    func send(_ row: Row, as measured: Row, of device: Device) throws -> String? {
        let genesis = try GenesisDocument(parsing: Array(connection.get("/v1/genesis").body))
        var signed = genesis.hash.bytes
        measured.readRow().appendSignedPart(to: &signed)
        let read = row.readRow(try KeyFile.load("\(folder)/meter.key").sign(.read, signed))
        let address = "http://127.0.0.1:\(port)"
        let milliseconds = UInt64(now.timeIntervalSince1970 * 1_000)
        let signer = Signer(
            client: NodeClient(
                publicURL: address, memberURL: address, clock: WallClock { milliseconds }),
            account: AccountID(UInt64(device.owner.dropFirst()) ?? 0),
            keys: [try KeyFile.load("\(folder)/\(device.owner).key")], path: folder)
        let refusal = Promise<String?>()
        Task {
            do {
                _ = try await signer.submit(.submitReads(ProtoSubmitReads()), reads: [read])
                refusal.resolve(.success(nil))
            } catch let failure as ClientFailure where failure.isRefusal {
                refusal.resolve(.success("\(failure)"))
            } catch {
                refusal.resolve(.failure(error))
            }
        }
        let reason = try refusal.wait()
        report.transcript.append("# A program sends \(row), signed as \(measured): \(reason ?? "")")
        return reason
    }
}

extension Row {
    fileprivate func readRow(_ signature: Signature? = nil) -> ReadRow {
        ReadRow(
            device: DeviceID(UInt64(device.dropFirst()) ?? 0),
            start: Timestamp(UInt64(window.lowerBound.timeIntervalSince1970)),
            end: Timestamp(UInt64(window.upperBound.timeIntervalSince1970)),
            energy: WattHours(UInt64(wattHours)), kind: .delta, meterSignature: signature)
    }
}
