import Primitives
package import Wire

extension ProtoReservationValue {
    /// The terms and progress that a node reports.
    package init(_ item: V1.Reservation) {
        self.init()
        terms.devices = item.devices
        terms.target = item.targetKilowattHours
        (terms.start, terms.end) = (item.start.rawValue, item.end.rawValue)
        terms.answerBy = item.answerBy?.rawValue ?? 0
        terms.lateSeconds = item.lateSeconds
        terms.frequency = item.frequency
        terms.allOrNone = item.allOrNone
        terms.localDays = item.localDays ?? false
        given = item.givenDevices
        completed = item.completedKilowattHours
    }
}
