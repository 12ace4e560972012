import Intake
import Mutations
import Primitives
import Testing

@testable import Client

@Suite("Dividing a file of readings into batches")
struct ReadBatchesTests {
    private func file(_ rows: [(device: String, hour: Int)]) throws -> ReadFile {
        let lines = rows.map { device, hour in
            let start = 1_672_531_200 + UInt64(max(hour, 0)) * 3_600
            let energy = hour < 0 ? "none" : "\(hour % 7).000000001"
            return "\(device),\(Timestamp(start)),\(Timestamp(start + 3_600)),\(energy)\n"
        }
        return try ReadFile(
            TableFile(bytes: Array(("device,start,end,wh\n" + lines.joined()).utf8)))
    }

    private func batches(of file: ReadFile, size: Int) throws -> [ReadBatches.Batch] {
        var (source, all) = (try ReadBatches(file, size: size), [ReadBatches.Batch]())
        while let batch = try source.next() { all.append(batch) }
        return all
    }

    private func devices(_ batch: ReadBatches.Batch) -> Set<ExternalID> {
        Set(batch.items.compactMap { try? $0.get().externalID })
    }

    @Test("A file in the order of time gives each device one batch, in the order of first rows")
    func byTime() throws {
        let names = ["z", "b", "m", "a", "y", "c"]
        let file = try file((0..<10).flatMap { hour in names.map { ($0, hour) } })
        let found = try batches(of: file, size: 21)
        #expect(
            found.map { devices($0).map(\.text).sorted() } == [
                ["b", "z"], ["a", "m"], ["c", "y"],
            ])
        #expect(found.allSatisfy { !$0.continuesDevice })
    }

    @Test("With the devices' numbers, unknown devices come first and the others in ascending order")
    func byNumber() throws {
        let rows = ["c", "x", "a", "y", "b"].flatMap { [($0, 0), ($0, 1)] }
        var source = try ReadBatches(file(rows), size: 2, sortedBy: [900, 0, 7, 0, 80])
        var names: [[String]] = []
        while let batch = try source.next() { names.append(devices(batch).map(\.text)) }
        #expect(names == [["x"], ["y"], ["a"], ["b"], ["c"]])
    }

    @Test("Every row comes once and unchanged, and a batch says when it shares a device")
    func anyOrder() throws {
        for seed in 1...60 as ClosedRange<UInt64> {
            var random = SmallRandom(seed: seed)
            var rows: [(device: String, hour: Int)] = []
            for device in 0..<Int.random(in: 1...25, using: &random) {
                for hour in 0..<[1, 2, 5, 60][Int.random(in: 0..<4, using: &random)] {
                    // The same device in another case, and rows that cannot be read.
                    let name = hour.isMultiple(of: 2) ? "roof\(device)" : "ROOF\(device)"
                    rows.append((name, hour % 13 == 12 ? -1 : hour))
                }
            }
            if seed % 3 > 0 { rows.shuffle(using: &random) }
            let (file, size) = (try file(rows), Int.random(in: 1...50, using: &random))
            let found = try batches(of: file, size: size)
            var plain = try ReadRows(file, batchSize: rows.count)
            let describe = { (items: [ReadRows.Item]) in items.map { "\($0)" }.sorted() }
            #expect(describe(found.flatMap(\.items)) == describe(try plain.nextBatch() ?? []))
            var earlier: Set<ExternalID> = []
            for batch in found {
                #expect((1...size).contains(batch.items.count), "seed \(seed)")
                #expect(
                    batch.continuesDevice || earlier.isDisjoint(with: devices(batch)),
                    "seed \(seed)")
                earlier.formUnion(devices(batch))
            }
        }
    }
}
