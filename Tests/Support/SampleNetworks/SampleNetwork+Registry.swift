import Foundation
package import Primitives
import SwiftProtobuf
package import Wire

/// Actions on the way to an I-REC, whose programme has the number 1.
extension SampleNetwork {
    package static func irecProgramme(registrar: UInt64) -> Action {
        var action = ProtoSetProgramme()
        action.number = 1
        action.programme = programme(in: "", registrar: registrar)
        action.programme.code = "I-REC"
        action.programme.attested = false
        return .setProgramme(action)
    }

    package static func declaration(tradeAccount: String) -> Action {
        var action = ProtoDeclare()
        action.ownAttributes = .yes
        action.notTraded = .yes
        action.tradeAccount = tradeAccount
        return .declare(action)
    }

    package static func facility(_ name: String) -> Action {
        var action = ProtoOpenProject()
        action.programme = 1
        action.facility = name
        action.country = "ZAF"
        return .openProject(action)
    }

    package static func tie(_ device: UInt64, to pool: UInt64, from: UInt64) -> Action {
        var action = ProtoAssignDevices()
        action.devices = [device]
        action.project = pool
        action.from = from
        return .assignDevices(action)
    }

    package static func requestIRECs(_ range: DRECRange) -> Action {
        var action = ProtoRequestCertificates()
        action.project = range.series.project.rawValue
        action.vintage = range.series.vintage
        action.first = range.touchedEACs.lowerBound
        action.last = range.touchedEACs.upperBound
        action.programme = 1
        return .requestCertificates(action)
    }

    /// No number records a refusal, or a cancellation.
    package static func recordIRECs(_ range: DRECRange, from number: UInt64?) -> Action {
        var action = ProtoAnchorCertificates()
        action.project = range.series.project.rawValue
        action.vintage = range.series.vintage
        action.first = range.touchedEACs.lowerBound
        action.last = range.touchedEACs.upperBound
        action.refused = number == nil
        action.document = hash("answer")
        if let number {
            action.number = number
            action.issued = beginning / 1_000
        }
        return .anchorCertificates(action)
    }

    package static func retireIRECs(_ range: DRECRange) -> Action {
        var action = ProtoAnchorRetirement()
        action.project = range.series.project.rawValue
        action.vintage = range.series.vintage
        action.first = range.touchedEACs.lowerBound
        action.last = range.touchedEACs.upperBound
        action.id = "R-1"
        action.retired = beginning / 1_000
        action.document = hash("statement")
        return .anchorRetirement(action)
    }

    package static func report(
        _ step: ProtoRegistryStep, of range: ProtoRange, to readers: [UInt64]
    ) -> Action {
        var action = ProtoCommitDocument()
        action.kind = .registry
        action.step = step
        action.certificates = [range]
        action.readers = readers
        action.commitment = hash("file")
        return .commitDocument(action)
    }
}
