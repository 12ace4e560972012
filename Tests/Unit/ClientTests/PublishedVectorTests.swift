import Foundation
import Intake
import Ledger
import LedgerSchema
import Primitives
import Testing
import Wire

@testable import Client

@Test func `the manual's vectors are what the program computes`() throws {
    let path = URL(filePath: #filePath).appending(
        path: "../../../../Sources/Manual/Reference/HTTP-interface.md"
    ).standardized
    let page = try String(contentsOf: path, encoding: .utf8)
    let row = ReadRow(
        device: DeviceID(5), start: Timestamp(1_767_225_600), end: Timestamp(1_767_229_200),
        energy: WattHours(1_500), kind: .delta)
    var signed = Digest.zero.bytes
    row.appendSignedPart(to: &signed)
    let meter: any AccountKey = try #require(SigningKey(seed: [UInt8](repeating: 1, count: 32)))
    let name = try #require(ExternalID("Roof-1"))
    let naming = DeviceNaming(plainOf: AccountID(4))
    let suffix = [UInt8](repeating: 0, count: 8) + Array("drecname".utf8)
    let secret = try #require(NameSecret(value: .zero, suffix: suffix))
    let expected =
        try naming.hash(of: name, with: secret).hex + naming.hash(of: name, with: nil).hex
        + #require(DeviceNaming.hash(ofMeter: "ab 12-x")).hex
        + meter.signature(.read, signed).bytes.hex
    #expect(page.matches(of: /[0-9a-f]{64}/).map(\.output).joined() == expected)
}
