package import Primitives
package import Verifier

/// Computes a report's files from its inputs. Writing a report and verifying it both do this.
package struct ClaimAudit {
    /// Throws for a file beyond the limit.
    package typealias Reader = (_ name: String, _ limit: Int) throws -> [UInt8]

    private let files: ReportFiles
    private let read: Reader
    private let declared: Declarations
    private var tally: ClaimTally
    private var devices: ProvedDevices = ProvedDevices()
    private var used: Set<DeviceID> = []
    private var lastDevice: UInt64 = 0
    private var lastRange: DRECRange?
    private var hashes: [UInt8]
    private var currentAt: UInt64?
    private var provedFaults: [DRECRange] = []
    private var heads: [(height: UInt64, time: Timestamp)] = []

    /// - Throws: ``ClaimFailure``, and the reader's errors.
    package init(_ files: ReportFiles, read: @escaping Reader) throws {
        let file: ClaimFile = try ClaimFile(
            parsing: read(ReportFiles.claim, ClaimLimits.documentBytes))
        guard files.restated == Set(file.claim.restates.map(ReportFiles.restated)) else {
            throw ClaimFailure(.claim, "the restated claims are not those that claim.json names")
        }
        for name in files.restated {
            let earlier: ClaimFile = try ClaimFile(
                parsing: read(name, ClaimLimits.documentBytes), name: name)
            guard ReportFiles.restated(earlier.id) == name,
                earlier.claim.hasSameSubject(as: file.claim)
            else {
                throw ClaimFailure(
                    .claim, "\(name) was changed, or has another beneficiary or period")
            }
        }
        let bytes: [UInt8] = try read(ReportFiles.declared, ClaimLimits.documentBytes)
        declared = try Declarations(parsing: bytes, name: ReportFiles.declared)
        self.files = files
        self.read = read
        tally = ClaimTally(file, format: declared.format ?? .first)
        tally.doubted = declared.doubted ?? []
        hashes = Digest.sha256(bytes).bytes
    }

    /// After a run, the D-RECs that the report does not count. They may overlap.
    package var leftOut: [DRECRange] { provedFaults + tally.doubted.compactMap(\.range) }

    /// - Parameter output: gets the computed files one after the other, `hours.csv` in many chunks.
    package mutating func run(
        genesis: [UInt8], demands: ProofCheck.Demands = .init(),
        output: (_ name: String, _ bytes: [UInt8]) throws -> Void
    ) throws -> ClaimReport {
        try output(ReportFiles.hours, Array(ReportTables.hoursHeader.utf8))
        for (name, kind) in files.proofs {
            let bytes: [UInt8] = try read(name, ProofFile.byteLimit)
            let result: ProofReport = ProofCheck.report(
                on: bytes, genesis: genesis, demands: demands)
            guard let statement = result.statement, let head = result.current,
                statement.subject.kind == kind, !result.isInPage
            else {
                throw ClaimFailure(
                    .proofs, "\(name): \(result.firstFailure ?? "not a proof of \(kind)")")
            }
            hashes += Digest.sha256(bytes).bytes
            heads.append(head)
            if case .claims = statement.subject {
                try count(statement, name)
                currentAt = head.height
                continue
            }
            try output(ReportFiles.hours, Array(ReportTables.hours(add(statement, name)).utf8))
        }
        let report: ClaimReport = try finish(network: FoundingDocument(parsing: genesis).network)
        let json: CanonicalJSON = try report.canonicalJSON()
        try output(ReportFiles.report, json.canonicalBytes)
        try output(ReportFiles.page, Array(ReportTemplate.page(json, in: tally.format).utf8))
        try output(ReportFiles.cdp, Array(ReportTables.cdp(tally.markets).utf8))
        try output(ReportFiles.match, Array(ReportTables.match(tally.markets).utf8))
        return report
    }

    /// Counts a proof in place of the file `name`, to compare the figures afterwards.
    package mutating func count(_ statement: ProofStatement, _ name: String) throws {
        guard case .claims = statement.subject else {
            _ = try add(statement, name)
            return
        }
        guard tally.format != .first else {
            throw ClaimFailure(.proofs, "format 1 has no proof of claims")
        }
        tally.record = try ClaimRecord(statement.claims, of: tally.file)
    }

    /// Whether the counted proofs give a report in everything but their own blocks and hashes.
    package func gives(_ report: ClaimReport) throws -> Bool {
        var own: ClaimReport = try figures()
        (own.network, own.inputs, own.asOf) = (report.network, report.inputs, report.asOf)
        (own.firstBlock, own.lastBlock) = (report.firstBlock, report.lastBlock)
        own.currentAt = report.currentAt
        return try own.canonicalJSON() == report.canonicalJSON()
    }

    /// Parts must ascend, which shows that nothing counts twice without remembering any range.
    private mutating func add(_ statement: ProofStatement, _ name: String) throws -> [ProvedEnergy]
    {
        let repeated: ClaimFailure = ClaimFailure(
            .proofs, "\(name) repeats or precedes an earlier proof")
        guard let first = statement.ranges.first else {
            guard statement.revisions.first?.device.rawValue ?? 0 > lastDevice else {
                throw repeated
            }
            lastDevice = statement.revisions.last?.device.rawValue ?? 0
            devices.add(statement)
            return []
        }
        if let last = lastRange, (last.series, last.last) >= (first.series, first.first) {
            throw repeated
        }
        lastRange = statement.ranges.last
        provedFaults += statement.standing.flatMap(\.parts).filter(\.verdict.isFault).map(\.range)
        used.formUnion(statement.sources.map(\.device))
        return try tally.add(statement, devices)
    }

    private func figures() throws -> ClaimReport {
        if let entry = tally.missing.filter({ $0.value != 0 }).keys.min() {
            throw ClaimFailure(.proofs, "the proofs do not cover redemption \(entry)")
        }
        guard used.count == devices.count else {
            throw ClaimFailure(.proofs, "a device has no reading in the proofs")
        }
        return ClaimReport(tally, declared)
    }

    private func finish(network: Digest) throws -> ClaimReport {
        var report: ClaimReport = try figures()
        (report.network, report.inputs) = (network.hex, Digest.sha256(hashes).hex)
        (report.firstBlock, report.lastBlock) = (
            heads.map(\.height).min() ?? 0, heads.map(\.height).max() ?? 0
        )
        report.currentAt = currentAt
        report.asOf = heads.map(\.time.rawValue).min() ?? 0
        guard heads.allSatisfy({ $0.time.rawValue - report.asOf <= Seconds.day }) else {
            throw ClaimFailure(.proofs, "the proofs' blocks are more than a day apart")
        }
        return report
    }
}

extension ProofReport {
    package var firstFailure: String? {
        lines.first { $0.verdict == .fails }.map { "\($0.step.rawValue): \($0.detail)" }
    }
}
