import Ledger
package import Localization
package import Primitives
package import Wire

/// What buyers and owners must know of a reservation, the same on pages and on the command line.
extension ProtoReservationValue {
    package func takesAnswers(at time: Timestamp) -> Bool {
        !isOver(at: time) && (terms.answerBy == 0 || time.rawValue <= terms.answerBy)
    }

    /// Whether energy can come, and why not.
    package func state(at time: Timestamp) -> Phrase {
        if isMet { return Phrase("The target is met.") }
        if hasLapsed(at: time) {
            return Phrase("It has lapsed: not every device was committed in time.")
        }
        if isOver(at: time) { return Phrase("It has ended.") }
        if terms.allOrNone, !isWhole { return Phrase("It waits until every device is committed.") }
        if given == 0 { return Phrase("Delivery starts once an owner commits a device.") }
        if time.rawValue >= terms.end {
            return Phrase("Its period has ended; late readings still count.")
        }
        return time.rawValue < terms.start
            ? Phrase("Its period has not begun yet.") : Phrase("It is running.")
    }
}

extension ProtoReserve {
    package static let certifiedEnergyStays =
        Phrase("Energy that was certified before a device is committed stays with the owner.")

    /// A sentence for each term that decides whose a reading's energy is.
    package var conditions: [Phrase] {
        func lastDay(_ end: UInt64) -> CivilDay { CivilDay(Timestamp(max(1, end) - 1)) }
        let sentences: [Phrase?] = [
            Phrase(sentences: [
                countedReadings(sentBy: lastDay(end &+ lateSeconds)),
                Phrase("Other energy stays with the owner."),
            ]),
            ProtoReserve.certifiedEnergyStays,
            localDays ? Phrase("Its first and last day are those at each device’s location.") : nil,
            answerBy > 0
                ? Phrase("Owners can answer through {day}.", ["day": lastDay(answerBy)]) : nil,
            allOrNone ? Phrase("Nothing is delivered unless every device is committed.") : nil,
        ]
        return sentences.compactMap(\.self)
    }

    private func countedReadings(sentBy day: CivilDay) -> Phrase {
        switch frequency {
        case .hourly:
            Phrase("Readings count if they are hourly or finer, and sent by {day}.", ["day": day])
        case .daily:
            Phrase("Readings count if they are daily or finer, and sent by {day}.", ["day": day])
        case .weekly:
            Phrase("Readings count if they are weekly or finer, and sent by {day}.", ["day": day])
        case .monthly:
            Phrase("Readings count if they are monthly or finer, and sent by {day}.", ["day": day])
        case .quarterly:
            Phrase(
                "Readings count if they are quarterly or finer, and sent by {day}.", ["day": day])
        case .unspecified, .UNRECOGNIZED:
            Phrase("Readings count if they are sent by {day}.", ["day": day])
        }
    }
}
