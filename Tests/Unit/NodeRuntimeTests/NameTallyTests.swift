import Gateway
import LedgerSchema
import Primitives
import Testing

@testable import NodeRuntime

@Suite struct NameTallyTests {
    private let owner = AccountID(2)
    private let seeds = (0..<3).map { Digest.sha256([UInt8($0)]) }.sorted()

    private func known(_ seeds: [Digest]) -> [UInt64: Digest] {
        Dictionary(uniqueKeysWithValues: seeds.map { (NameSecret.id(ofSeed: $0), $0) })
    }

    private func secret(_ index: Int) -> NameSecret { NameSecret(seed: seeds[index], owner: owner) }

    @Test func `an owner without devices gets the secret of the lowest seed`() {
        let found = NameTally().secrets(of: owner, seeds: known(seeds))
        #expect(found.secrets == [.init(secret(0), devices: 0)])
        #expect(NameTally().secrets(of: owner, seeds: [:]).secrets.isEmpty)
    }

    @Test func `owners' secrets of one seed differ`() {
        let other = NameSecret(seed: seeds[0], owner: AccountID(3))
        #expect(other.hash(of: [1]) != secret(0).hash(of: [1]))
    }

    @Test func `new names get the secret that the ledger saw first`() {
        var tally = NameTally()
        tally.add(DeviceID(1), hash: .sha256([9] as [UInt8]))
        tally.add(DeviceID(2), hash: secret(2).hash(of: [1]))
        tally.add(DeviceID(3), hash: secret(1).hash(of: [2]))
        tally.add(DeviceID(4), hash: secret(1).hash(of: [3]))
        let found = tally.secrets(of: owner, seeds: known(seeds))
        #expect(found.secrets == [.init(secret(2), devices: 1), .init(secret(1), devices: 2)])
        #expect(found.plainDevices == 1)
        #expect(tally.devices(without: known(seeds)).isEmpty)
        #expect(tally.devices(without: known([seeds[2]])) == [DeviceID(3), DeviceID(4)])
    }
}
