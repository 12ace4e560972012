import Catalogue
import Ledger
package import Primitives
package import Wire

extension ProtoReservationValue {
    /// Its terms and how far it is, from a node's answer.
    package init(_ item: CanonicalJSON) {
        self.init()
        func time(_ name: String) -> UInt64 { item.time(name)?.rawValue ?? 0 }
        terms.devices = (item["devices"]?.array ?? []).compactMap {
            $0.string.flatMap { ProtoDeviceRange($0[...]) }
        }
        terms.target = item.number("targetKilowattHours") ?? 0
        (terms.start, terms.end, terms.answerBy) = (time("start"), time("end"), time("answerBy"))
        terms.lateSeconds = item.number("lateSeconds") ?? 0
        terms.frequency = ProtoFrequency(word: item.text("frequency")) ?? .unspecified
        terms.allOrNone = item["allOrNone"] == true
        terms.localDays = item["localDays"] == true
        given = item.number("givenDevices") ?? 0
        completed = item.number("completedKilowattHours") ?? 0
    }
}
