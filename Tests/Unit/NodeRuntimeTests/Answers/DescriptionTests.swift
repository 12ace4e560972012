import Ledger
import LedgerSchema
import SwiftProtobuf
import Testing
import Wire

@Suite("Descriptions of actions and events")
struct DescriptionTests {
    /// A message for each field number that a format may use, with nothing but that field, empty.
    private func messages<Value: Message>(_ type: Value.Type) -> [(number: UInt64, value: Value)] {
        (1..<2_048).compactMap { (number: UInt64) in
            let tag = number << 3 | 2
            let bytes = [UInt8(tag & 0x7f) | 0x80, UInt8(tag >> 7), 0]
            return (try? Value(serializedBytes: bytes)).map { (number, $0) }
        }
    }

    @Test("Each action of the format has its number as its name, and a description of its own")
    func actions() {
        var found: [ActionName] = []
        for (number, body) in messages(ProtoTransactionBody.self) {
            guard let action = body.action else { continue }
            found.append(ActionName(action))
            #expect(ActionName(action).rawValue == number)
            #expect(ActionName(action).described.type === action.described.type)
        }
        #expect(Set(found) == Set(ActionName.allCases))
        #expect(Set(found.map(\.described.sentence)).count == found.count)
    }

    @Test("Each event of the format is described under its own name")
    func events() {
        let events = messages(ProtoEvent.self).compactMap(\.value.event?.described)
        #expect(events.map(\.name.rawValue).sorted() == EventName.allCases.map(\.rawValue).sorted())
        for event in events { #expect(event.name.type === event.type) }
    }

    @Test("No refusal has another one's sentence")
    func refusals() {
        #expect(Set(RefusalCode.allCases.map(\.sentence)).count == RefusalCode.allCases.count)
    }
}
