import Ledger
package import Primitives
package import Wire

/// What buyers and owners must know of a reservation, the same on pages and on the command line.
extension ProtoReservationValue {
    package func takesAnswers(at time: Timestamp) -> Bool {
        !isOver(at: time) && (terms.answerBy == 0 || time.rawValue <= terms.answerBy)
    }

    /// Whether energy can come, and why not.
    package func state(at time: Timestamp) -> String {
        if isMet { return "The target is met." }
        if hasLapsed(at: time) { return "It has lapsed: not every device was given in time." }
        if isOver(at: time) { return "It has ended." }
        if terms.allOrNone, !isWhole { return "It waits until every device is given." }
        if given == 0 { return "Delivery starts once an owner gives a device." }
        if time.rawValue >= terms.end { return "Its period has ended; late readings still count." }
        return time.rawValue < terms.start ? "Its period has not begun yet." : "It is running."
    }
}

extension ProtoReserve {
    package static let certifiedEnergyStays =
        "Energy that was certified before a device is given stays with the owner."

    /// A sentence for each term that decides whose a reading's energy is.
    package var conditions: [String] {
        func lastDay(_ end: UInt64) -> Substring {
            Timestamp(max(1, end) - 1).description.prefix(10)
        }
        let deadline = lastDay(end &+ lateSeconds)
        let sentences: [String?] = [
            frequency == .unspecified
                ? "Readings count if they are sent by \(deadline). Other energy stays with the "
                    + "owner."
                : "Readings count if they are \(frequency.label.lowercased()) or finer, and sent "
                    + "by \(deadline). Other energy stays with the owner.",
            ProtoReserve.certifiedEnergyStays,
            localDays ? "Its first and last day are those at each device’s location." : nil,
            answerBy > 0 ? "Owners can answer through \(lastDay(answerBy))." : nil,
            allOrNone ? "Nothing is delivered unless every device is given." : nil,
        ]
        return sentences.compactMap(\.self)
    }
}
