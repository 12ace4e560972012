import Foundation
import Mutations

/// What some devices generated, row by row, before anybody has written it down.
struct SampleTable {
    struct Row {
        let device: String
        /// Seconds since 1970.
        let start: Int
        let wattHours: Int
    }

    static let day = 86_400

    /// Of each device in order of time.
    let rows: [Row]
    /// Length of each row's window in seconds.
    let step: Int
    let devices: [String]

    init(_ random: inout SmallRandom) {
        let names = ["KE-1", "site 7", "0042", "roof_2", "SN2211-008"]
        let deviceCount = Int.random(in: 1...3, using: &random)
        devices = Array(names.shuffled(using: &random).prefix(deviceCount))
        step = [900, 3_600, SampleTable.day].randomElement(using: &random) ?? 3_600
        let firstDay = Int.random(in: 18_700...20_000, using: &random)
        let count = Int.random(in: 24...90, using: &random)
        var rows: [Row] = []
        for device in devices {
            for index in 0..<count {
                let start = firstDay * SampleTable.day + index * step
                let most: Int
                if step == SampleTable.day {
                    most = 30_000
                } else {
                    // Nothing at night, most at noon.
                    let hour = Double(start % SampleTable.day) / 3_600
                    most = Int(max(0, sin((hour - 6) / 12 * .pi)) * 9_000)
                }
                let energy = most == 0 ? 0 : Int.random(in: most / 2...most, using: &random)
                rows.append(Row(device: device, start: start, wattHours: energy))
            }
        }
        self.rows = rows
    }
}
