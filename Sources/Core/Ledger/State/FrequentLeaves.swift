package import Foundation
import Primitives
import SwiftProtobuf
package import Wire

/// Reads the three leaves that every reading needs in place, several times faster than the general
/// decoder. Bytes with anything unexpected, such as a new field, are left to that decoder.
extension StateReader {
    package func decode(_: ProtoDeviceValue.Type, _ bytes: Data, _ key: StateKey) throws
        -> ProtoDeviceValue
    {
        try bytes.read(ProtoDeviceValue.init(from:)) ?? general(bytes, key)
    }

    package func decode(_: ProtoDeviceMonthValue.Type, _ bytes: Data, _ key: StateKey) throws
        -> ProtoDeviceMonthValue
    {
        try bytes.read(ProtoDeviceMonthValue.init(from:)) ?? general(bytes, key)
    }

    package func decode(_: ProtoBaselineValue.Type, _ bytes: Data, _ key: StateKey) throws
        -> ProtoBaselineValue
    {
        try bytes.read(ProtoBaselineValue.init(from:)) ?? general(bytes, key)
    }

    private func general<Value: SwiftProtobuf.Message>(_ bytes: Data, _ key: StateKey) throws
        -> Value
    {
        try decode(Value.self, bytes, key)
    }
}

extension Data {
    /// Nil unless `body` reads all the bytes.
    func read<Value>(_ body: (inout MessageReader) -> Value) -> Value? {
        withUnsafeBytes { bytes in
            var reader: MessageReader = MessageReader(bytes)
            let value: Value = body(&reader)
            return reader.isComplete ? value : nil
        }
    }
}

extension MessageReader {
    mutating func small(_ field: UInt64) -> UInt32 {
        UInt32(truncatingIfNeeded: number(field))
    }

    mutating func signed(_ field: UInt64) -> Int32 {
        let zigzag: UInt32 = small(field)
        return Int32(bitPattern: (zigzag >> 1) ^ (0 &- (zigzag & 1)))
    }

    /// Each number is cut to the width of its type, as the general decoder does.
    mutating func packed<Number: FixedWidthInteger>(_ field: UInt64) -> [Number] {
        var ahead: MessageReader = self
        var numbers: [Number] = []
        numbers.reserveCapacity(ahead.content(field)?.count { $0 < 0x80 } ?? 0)
        forEachPacked(field) { numbers.append(Number(truncatingIfNeeded: $0)) }
        return numbers
    }

    mutating func choice<Value: SwiftProtobuf.Enum>(_ field: UInt64) -> Value {
        Value(rawValue: Int(Int32(bitPattern: small(field)))) ?? Value()
    }
}

extension ProtoDeviceValue {
    init(from reader: inout MessageReader) {
        self.init()
        owner = reader.number(1)
        if let found = reader.message(2, ProtoDeviceDetails.init(from:)) { details = found }
        status = reader.choice(3)
        externalIDHash = reader.bytes(4)
        registered = reader.number(5)
        entry = reader.number(6)
        channel = reader.choice(7)
        // Few devices have the other fields, and each assignment checks the message's storage.
        guard !reader.isComplete else { return }
        countsFrom = reader.number(8)
        predecessor = reader.number(9)
        buyer = reader.number(10)
        successor = reader.number(11)
    }
}

extension ProtoDeviceDetails {
    init(from reader: inout MessageReader) {
        self.init()
        kind = reader.choice(1)
        country = reader.text(2)
        fuelCode = reader.small(3)
        typeCode = reader.small(4)
        capacityWatts = reader.number(5)
        commissioned = reader.number(6)
        grid = reader.choice(7)
        offTaker = reader.choice(8)
        source = reader.choice(9)
        latitudeE2 = reader.signed(10)
        longitudeE2 = reader.signed(11)
        meterHash = reader.bytes(12)
        meterKey = reader.bytes(13)
        profileRoot = reader.bytes(14)
        panelWatts = reader.number(15)
    }
}

extension ProtoBaselineValue {
    init(from reader: inout MessageReader) {
        self.init()
        counter = reader.number(1)
        counterAt = reader.number(2)
        deltaEnd = reader.number(3)
        assignedUntil = reader.number(4)
        if let found = reader.message(5, ProtoDeviceApproval.init(from:)) { approval = found }
        // Few devices have the other fields, and each assignment checks the message's storage.
        guard !reader.isComplete else { return }
        waitingWattHours = reader.number(6)
        formerReviewer = reader.number(7)
        resumed = reader.number(8)
        formerSince = reader.number(9)
        excludedReviewer = reader.number(10)
        if let found = reader.message(11, ProtoFacilityTie.init(from:)) { ties = [found] }
    }
}

extension ProtoFacilityTie {
    init(from reader: inout MessageReader) {
        self.init()
        from = reader.number(1)
        project = reader.number(2)
    }
}

extension ProtoDeviceApproval {
    init(from reader: inout MessageReader) {
        self.init()
        reviewer = reader.number(1)
        firstDay = reader.number(2)
        watts = reader.number(3)
        meterChecked = reader.number(4)
        panelWatts = reader.number(5)
    }
}

extension ProtoDeviceMonthValue {
    init(from reader: inout MessageReader) {
        self.init()
        covered = reader.packed(1)
        dayWattHours = reader.packed(2)
        ownPpm = reader.number(3)
        ownDays = reader.small(4)
        reviewedWattHours = reader.number(5)
        reviewedDays = reader.small(6)
    }

    /// Adds up the days of an encoded month, without an allocation.
    static func wattHours(in leaf: UnsafeRawBufferPointer) -> UInt64 {
        var reader: MessageReader = MessageReader(leaf)
        _ = reader.content(1)
        guard let days = reader.content(2) else { return 0 }
        // Every reading adds up its whole year, so the varints are summed byte by byte.
        var total: UInt64 = 0
        var shift: UInt64 = 0
        for byte in days {
            total &+= UInt64(byte & 0x7f) &<< shift
            shift = byte < 0x80 ? 0 : shift &+ 7
        }
        return total
    }
}
