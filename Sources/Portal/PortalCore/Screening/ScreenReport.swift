package import Localization
package import Primitives

/// What the portal's screen last said about a device.
package struct ScreenReport: Sendable {
    /// A reason to look at one quarter.
    package struct Finding: Sendable {
        /// The detector of a question, which names a likely mistake and accuses nobody.
        package static let question: String = "Question"

        /// Such as `2026-Q1`.
        package let quarter: String
        package let detector: String
        package let sentence: Phrase
        /// The reason with which the reader's company has dismissed it.
        package var dismissal: String?

        package init(quarter: String, detector: String, sentence: Phrase) {
            self.quarter = quarter
            self.detector = detector
            self.sentence = sentence
        }

        package var isOpen: Bool { dismissal == nil && detector != Self.question }
    }

    /// Another owner's device, by its kilometres to the east and to the north.
    package struct Neighbour: Codable, Sendable {
        package let east: Int
        package let north: Int

        package init(east: Int, north: Int) {
            self.east = east
            self.north = north
        }
    }

    package var findings: [Finding] = []
    /// The start of the quarter that the fields below describe.
    package var start: Timestamp
    package var followsWeather: Bool = false
    /// The Wh per kW of each day, 0 where a day does not count; empty if no chart is kept.
    package var own: [UInt16] = []
    /// The median of the same among its neighbours.
    package var around: [UInt16] = []
    package var neighbours: [Neighbour] = []

    package init(start: Timestamp) { self.start = start }
}

/// The portal's latest run of the screen.
package struct ScreenRun: Sendable {
    /// Nil before the first.
    package let time: Timestamp?
    package let seconds: UInt64
    package let logSize: UInt64
    /// The number of runs that users have asked for so far.
    package let requests: UInt64
    package let isRequested: Bool
}
