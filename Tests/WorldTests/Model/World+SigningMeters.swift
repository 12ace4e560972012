import Foundation
import Ledger
import Primitives
import Wire

@testable import Client

/// A meter signs what it measures, an auditor checks its key, and the owner's program passes the
/// signed readings on.
extension World {
    private var signingDevice: Device? { devices.first { $0.meterChecked != nil } }

    func checkMeter() throws -> Bool {
        guard signingDevice == nil,
            let device = pick(devices.filter { !$0.isAttested && $0.plant.reportsEnergy })
        else { return false }
        _ = try KeyFile.create(at: "\(folder)/meter.key")
        return try run("device hand-over \(device.id) --meter-key @meter.key", as: device.owner)
            && approve(
                device, from: device.plant.readingTimes[0], by: Cast.auditors[1], checksMeter: true)
    }

    /// The true energy of the first period since the check that has no reading yet.
    private func nextRow() -> (device: Device, row: Row)? {
        guard let device = signingDevice, let checked = device.meterChecked else { return nil }
        let times = pastReadingTimes(of: device)
        let window = zip(times, times.dropFirst()).map { $0..<$1 }.first { window in
            window.lowerBound > checked
                && !readings(of: device).contains { $0.stated.window.overlaps(window) }
        }
        return window.map {
            (device, Row(device: device.id, window: $0, wattHours: truth(device, $0)))
        }
    }

    func sendSignedReading() throws -> Bool {
        guard let (device, row) = nextRow(), try send(row, as: row, of: device) == nil else {
            return false
        }
        device.signedRows.insert(row)
        try check(after: Outcome())
        try checkGrades()
        let grades = try gradesBySeries()
        let reading = readings(of: device).first { $0.stated == row }
        let found = seen.places.filter { $0.reading == reading?.id }.map { grades[$0.series] }
        require(
            Set(found) == ["signed"], .evidence,
            "a checked meter's energy has the wrong grade", "\(row): \(found)")
        return true
    }

    /// The owner adds a tenth, first with the meter's signature and then in a plain file.
    func bypassMeter() throws -> Bool {
        guard let (device, measured) = nextRow() else { return false }
        let raised = Row(
            device: device.id, window: measured.window, wattHours: measured.wattHours * 11 / 10)
        let refusal = try send(raised, as: measured, of: device)
        let isAccepted =
            try refusal == nil || deliver(Sheet(device: device, rows: [raised]), "", .once)
        require(!isAccepted, .evidence, "a checked meter's reading was changed on its way")
        require(
            refusal?.contains("signature") == true && lastOutcome.text.contains("must sign"),
            .evidence,
            "a changed reading is refused without its reason",
            "\(refusal ?? "") \(lastOutcome.text)")
        return isAccepted
    }

    /// Submits `row` with the meter's signature of `measured`. No command carries signatures.
    ///
    /// - Returns: the refusal, if any.
    private func send(_ row: Row, as measured: Row, of device: Device) throws -> String? {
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
