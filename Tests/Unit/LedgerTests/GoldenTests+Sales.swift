import Foundation
import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Testing
import Wire

/// The formats of rules 8 and 9.
extension GoldenTests {
    /// Hashes the JSON too, so that two fields of one type cannot swap their numbers.
    private func encodings<Value: Message>(_ type: Value.Type, _ fields: [Field]) -> String {
        hash(type.protoMessageName) {
            let bytes = wire(type, fields, &$0)
            return bytes + ((try? Value(serializedBytes: bytes).jsonUTF8Bytes() as [UInt8]) ?? [])
        }
    }

    private func combined(_ hashes: [String]) -> String {
        Digest.sha256(Array(hashes.joined().utf8)).hex
    }

    @Test("actions of rules 8, and the new fields of older ones")
    func actionsOfRules8() {
        let consent: [Field] = [.number(1), .bytes(2), .bytes(2)]
        let devices = Field.message(4, [.number(1), .number(2)])
        let actions: [Field] = [
            .message(19, [.short(2, 7)]), .message(29, [.number(1), .short(2, 7)]),
            .message(40, [.short(9, 2), .message(10, consent)]),
            .message(41, [.message(3, consent)]),
            .message(55, [.number(1), .short(2, 6), .bytes(3), .packed(4), .number(5)]),
            .message(56, [.number(1), .bytes(2), .number(3), devices, .short(5, 2)]),
            .message(57, [.number(1), .bytes(2), .short(3, 2)]),
            .message(116, [.number(1), .number(2), .message(3, Self.range), .number(4)]),
            .message(117, [.number(1), .short(2, 4)]),
        ]
        let found = combined(actions.map { encodings(ProtoTransactionBody.self, [$0]) })
        #expect(found == "7e3e349b39dcac8ce71f889ee862e7594c9a07f577c783413d62853dc4e7e093")
    }

    @Test("events of rules 8")
    func eventsOfRules8() {
        let events: [Field] = [
            .message(12, [.short(1, 12)]),
            .message(
                33, [.number(1), .number(2), .short(3, 6), .packed(4), .number(5), .short(6, 2)]),
            .message(
                34, [.number(1), .number(2), .number(3), .number(4), .short(5, 5), .number(6)]),
            .message(35, [.number(1), .number(2), .number(3), .short(4, 2)]),
            .message(36, [.number(1), .number(2), .short(3, 7)]),
            .message(37, [.number(1), .bytes(2), .number(3), .short(4, 2), .short(5, 2)]),
        ]
        let found = combined(events.map { encodings(ProtoEvent.self, [$0]) })
        #expect(found == "941f85827909551b0d280d95ea8533cc593e07e54922bb2adffa7f868efcd37a")
    }

    @Test("state values of rules 8")
    func valuesOfRules8() {
        let document: [Field] = [
            .number(1), .short(2, 6), .bytes(3), .packed(4), .number(5), .number(6), .number(7),
            .short(8, 2), .number(9),
        ]
        let sale: [Field] = [
            .number(1), .number(2), .number(3), .number(4), .number(5), .short(6, 5),
            .message(7, Self.range), .number(8), .number(9), .number(10),
        ]
        let found = combined([
            encodings(ProtoDocumentValue.self, document), encodings(ProtoSaleValue.self, sale),
            encodings(ProtoReviewValue.self, (1...4).map { .number($0) }),
            encodings(ProtoSuspensionValue.self, [.number(1), .short(2, 7), .number(3)]),
            encodings(
                ProtoRecoveryValue.self,
                [.bytes(1), .number(2), .number(3), .number(4), .short(5, 2), .number(6)]),
        ])
        #expect(found == "0507ae996d7ccdfaea196a31c0209675ff0e30f4c9a9c63e655d1e98ff6d2c4f")
    }

    @Test("the action and the state values of claims")
    func claims() {
        let action = Field.message(100, [.bytes(1), .bytes(2), .bytes(2), .packed(3)])
        let claim: [Field] = [
            .number(1), .bytes(2), .packed(3), .short(4, 21), .bytes(5), .number(6), .number(7),
        ]
        let found = combined([
            encodings(ProtoTransactionBody.self, [action]), encodings(ProtoClaimValue.self, claim),
            encodings(ProtoRedemptionValue.self, [.number(8), .bytes(9)]),
        ])
        #expect(found == "f7814cfb8d54e0e297a2db86632c2cfa95926e8f9f56fed77d592d949ebad5d1")
    }

    @Test("the signature of a consent")
    func consent() throws {
        let action = try SampleNetwork.registration("new", .buyer).consented(
            by: [key("new")], network: .zero, account: .initiative, notAfter: time("2027-03-01"))
        let found = Digest.sha256(Array(try #require(action.consent).canonicalBytes)).hex
        #expect(found == "813de227a63b7499c35a3538e26527c48cd52e5e3cb419935ec4872480182375")
    }
}
