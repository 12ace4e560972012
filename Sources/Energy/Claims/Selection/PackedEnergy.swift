import Primitives

/// A list of energy in about ten bytes for each element.
struct PackedEnergy: Sendable {
    /// The numbers that differ between readings, and the index of the template with all the rest.
    private typealias Numbers = SIMD8<Int>

    private let templates: [ProvedEnergy]
    /// Each number's difference from the element before.
    private let bytes: [UInt8]

    init(_ energy: [ProvedEnergy]) {
        var distinct: DistinctValues<ProvedEnergy> = DistinctValues()
        var written: [UInt8] = []
        var previous: Numbers = .zero
        for one in energy {
            var template: ProvedEnergy = one
            Self.apply(.zero, to: &template)
            let numbers: Numbers = Numbers(
                distinct.index(of: template), Int(truncatingIfNeeded: one.axis.lowerBound),
                Int(truncatingIfNeeded: one.axis.upperBound), one.time.lowerBound, one.time.count,
                Int(truncatingIfNeeded: one.device.rawValue), one.reading, one.readingSeconds)
            for index in numbers.indices {
                Self.write(numbers[index] &- previous[index], to: &written)
            }
            previous = numbers
        }
        templates = distinct.values
        // A copy has no spare capacity.
        bytes = written.withUnsafeBufferPointer { Array($0) }
    }

    var byteCount: Int { bytes.count + templates.count * MemoryLayout<ProvedEnergy>.stride }

    /// The parts that lie in some D-RECs.
    ///
    /// - Parameter ranges: ascending, like the energy, and of its series.
    func energy(in ranges: [DRECRange]) -> [ProvedEnergy] {
        var wanted: ArraySlice<Range<UInt64>> = ranges.map(\.energy)[...]
        var found: [ProvedEnergy] = []
        var numbers: Numbers = .zero
        var offset: Int = 0
        while offset < bytes.count, !wanted.isEmpty {
            for index in numbers.indices { numbers[index] &+= number(at: &offset) }
            var one: ProvedEnergy = templates[numbers[0]]
            Self.apply(numbers, to: &one)
            let axis: Range<UInt64> = one.axis
            wanted = wanted.drop { $0.upperBound <= axis.lowerBound }
            for range in wanted.prefix(while: { $0.lowerBound < axis.upperBound }) {
                one.axis = axis.clamped(to: range)
                found.append(one)
            }
        }
        return found
    }

    private static func apply(_ numbers: Numbers, to energy: inout ProvedEnergy) {
        let start: UInt64 = UInt64(truncatingIfNeeded: numbers[1])
        energy.axis = start..<UInt64(truncatingIfNeeded: numbers[2])
        energy.time = numbers[3]..<numbers[3] + numbers[4]
        energy.device = DeviceID(UInt64(truncatingIfNeeded: numbers[5]))
        energy.reading = numbers[6]
        energy.readingSeconds = numbers[7]
    }

    /// A zigzag varint: the sign in the lowest bit, and seven bits in each byte.
    private static func write(_ number: Int, to bytes: inout [UInt8]) {
        var rest: UInt = UInt(bitPattern: (number << 1) ^ (number >> 63))
        while rest >= 0x80 {
            bytes.append(UInt8(truncatingIfNeeded: rest) | 0x80)
            rest >>= 7
        }
        bytes.append(UInt8(rest))
    }

    private func number(at offset: inout Int) -> Int {
        var bits: UInt = 0
        var shift: UInt = 0
        repeat {
            bits |= UInt(bytes[offset] & 0x7f) << shift
            shift += 7
            offset += 1
        } while bytes[offset - 1] >= 0x80
        return Int(bits >> 1) ^ -Int(bits & 1)
    }
}
