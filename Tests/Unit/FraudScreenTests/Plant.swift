import Foundation
import Mutations

@testable import FraudScreen

/// A device with its readings, which a test can still change.
struct Plant {
    struct Reading {
        var seconds: Range<UInt64>
        var wattHours: Double
    }

    var name = ""
    var facts: ScreenedDevice.Facts
    var readings: [Reading] = []

    var screened: ScreenedDevice {
        var device = DeviceReadings(facts)
        for reading in readings {
            device.add(wattHours: UInt64(max(reading.wattHours, 0).rounded()), in: reading.seconds)
        }
        return device.finish()
    }

    func day(of reading: Reading) -> Int {
        Int(
            facts.position.solarTime(
                atSecond: Double(reading.seconds.lowerBound + reading.seconds.upperBound) / 2))
    }

    /// The second at which a solar day begins, to the hour.
    func start(of day: Int) -> UInt64 {
        UInt64((Double(day) * 24 - facts.position.longitude / 15).rounded()) * 3_600
    }

    /// Replaces the readings of some days by daily ones of these kWh per kW. NaN leaves a day out.
    func replacing(_ days: Range<Int>, by yield: (Int) -> Double) -> Plant {
        var plant = self
        plant.readings.removeAll { days.contains(day(of: $0)) }
        for day in days {
            let wattHours = yield(day) * facts.kilowatts * 1_000
            if wattHours.isNaN { continue }
            plant.readings.append(
                Reading(seconds: start(of: day)..<start(of: day + 1), wattHours: wattHours))
        }
        return plant
    }

    /// Adds up the readings of each 30 of these days.
    func monthly(_ days: Range<Int>, by yield: (Int) -> Double) -> Plant {
        var plant = replacing(days) { _ in .nan }
        for first in stride(from: days.lowerBound, through: days.upperBound - 30, by: 30) {
            let energy = (first..<first + 30).map(yield).reduce(0, +) * facts.kilowatts * 1_000
            plant.readings.append(
                Reading(seconds: start(of: first)..<start(of: first + 30), wattHours: energy))
        }
        return plant
    }

    func shifted(byHours hours: Int) -> Plant {
        var plant = self
        plant.readings = readings.map {
            let start = UInt64(Int($0.seconds.lowerBound) + hours * 3_600)
            return Reading(
                seconds: start..<start + UInt64($0.seconds.count), wattHours: $0.wattHours)
        }
        return plant
    }

    /// Adds a share of each day's energy in the hour after midnight.
    func addingAtNight(_ share: Double, on days: Range<Int>) -> Plant {
        var plant = self
        let daily = screened.daily
        for (index, reading) in readings.enumerated() {
            let day = day(of: reading)
            guard days.contains(day), reading.seconds.contains(start(of: day) + 3_600),
                !daily[day].isNaN
            else { continue }
            plant.readings[index].wattHours += share * daily[day] * facts.kilowatts * 1_000
        }
        return plant
    }
}

extension SmallRandom {
    /// From 0 up to 1.
    mutating func uniform() -> Double { Double(next() >> 11) / Double(1 << 53) }

    /// A factor around 1, with this standard deviation of its logarithm.
    mutating func noise(_ deviation: Double) -> Double {
        exp(deviation * (-2 * log(1 - uniform())).squareRoot() * cos(2 * .pi * uniform()))
    }
}
