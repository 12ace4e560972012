import Client
import Primitives
import SwiftProtobuf
import Synchronization
import Verifier
import Wire

/// Copies all proofs into a directory, each of them checked.
///
/// A proof is kept that is of the block that the export began at, or of a later one.
struct ProofExport: Sendable {
    let client: NodeClient
    let directory: ExportDirectory
    /// The genesis document and its hash.
    let genesis: [UInt8]
    let network: Digest
    /// The block that each proof must be of at least.
    let height: UInt64
    let counts = ProofCounts()

    /// How many proofs were written, kept, and not to be had.
    final class ProofCounts: Sendable {
        struct Values {
            var written = 0
            var kept = 0
            var missing = 0
        }

        private let state = Mutex(Values())
        var values: Values { state.withLock { $0 } }
        func add(_ part: any WritableKeyPath<Values, Int> & Sendable) {
            state.withLock { $0[keyPath: part] += 1 }
        }
    }

    func run(isShown: Bool) async throws {
        let totals = try await client.awaitedValue(.totals)
        func bar(_ title: String) -> ProgressBar { ProgressBar(title, isShown: isShown) }
        try await export(.accounts(), bar("Accounts"), total: totals.accounts) {
            try await copy(.account($0.id))
        }
        try await export(.devices(), bar("Devices"), total: totals.devices) {
            try await copy(.device($0.id))
        }
        let redeemed = totals.redeemedKilowattHours
        try await export(.redemptions(), bar("Redemptions"), total: redeemed, step: \.kilowattHours)
        {
            try await copy(.redemption($0.entry))
        }
        let energy = totals.activeKilowattHours + redeemed + totals.retiredKilowattHours
        try await export(.lots(), bar("D-RECs"), total: energy, step: \.kilowattHours) {
            try await copy(.holding($0.range), splitting: $0.range)
        }
    }

    /// - Parameter step: an item's share of the total, for the progress bar.
    private func export<Item>(
        _ list: ListResource<Item>, _ progress: ProgressBar, total: UInt64,
        step: (Item) -> UInt64 = { _ in 1 },
        copy: @escaping @Sendable (Item) async throws -> Void
    ) async throws {
        var (progress, done) = (progress, UInt64(0))
        var cursor: String?
        repeat {
            let page = try await client.awaitedValue(list.page(after: cursor, limit: V1.pageLimit))
            try await forEachAtOnce(page.items, copy)
            done += page.items.reduce(0) { $0 + step($1) }
            progress.show(done, of: total)
            cursor = page.next
        } while cursor != nil
    }

    // MARK: One proof

    private func copy(_ subject: Resource<some Any>, splitting range: DRECRange? = nil) async throws
    {
        let proof = Resource.proof(of: subject)
        let path = proof.path
        guard try !isKept(path) else { return counts.add(\.kept) }
        let answer = try await client.awaited(proof, expecting: [400, 404])
        if answer.status == 200 {
            try check(answer.bytes, path)
            try directory.write(answer.bytes, to: path)
            return counts.add(\.written)
        }
        switch answer.problem?.code {
        case "rangeTooWide": try await copyHalves(of: range)
        case "notHeld": counts.add(\.missing)
        default: throw client.failure(answer, path)
        }
    }

    /// A range that is too large for one proof is proved in parts; a single D-REC has no parts.
    private func copyHalves(of range: DRECRange?) async throws {
        guard let range, range.count > 1 else { return counts.add(\.missing) }
        let middle = range.first.rawValue + (range.count - 1) / 2
        for (first, last) in [
            (range.first.rawValue, middle), (middle + 1, range.last.rawValue),
        ] {
            guard
                let half = DRECRange(
                    series: range.series, first: DRECSerial(first), last: DRECSerial(last))
            else { return counts.add(\.missing) }
            try await copy(.holding(half), splitting: half)
        }
    }

    private func isKept(_ path: String) throws -> Bool {
        guard let bytes = try directory.bytes(path, limit: ProofFile.byteLimit),
            let file = try? ProofFile(parsing: bytes), file.network == network,
            let header = try? ProtoHeader(serializedBytes: file.head.header)
        else { return false }
        return header.height >= height
    }

    private func check(_ bytes: [UInt8], _ path: String) throws {
        let report = ProofCheck.report(on: bytes, genesis: genesis)
        guard report.holds else {
            let failed = report.lines.first { $0.verdict == .fails }
            throw ClientFailure.failed(
                "\(path) does not hold: \(failed?.step.rawValue ?? ""): \(failed?.detail ?? "")")
        }
    }
}
