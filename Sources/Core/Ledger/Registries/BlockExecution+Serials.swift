import Foundation
import Primitives
import Wire

/// Only a registrar frees energy that a registry knows (L31).
extension BlockExecution {
    /// Corrected energy can be issued again, so no certificate may be requested or issued for it.
    func requireNoSerial(under ranges: [DRECRange], _ field: String) throws {
        for range in ranges {
            let eacs = range.touchedEACs
            guard
                let leaf = try state.last(
                    atOrBefore: .certificate(range.series, first: eacs.upperBound),
                    downTo: .certificate(range.series, first: 0))
            else { continue }
            let run = try state.decode(ProtoCertificateValue.self, leaf.value, leaf.key)
            guard run.last >= eacs.lowerBound else { continue }
            let name = range.series.name(of: leaf.key.word2...run.last)
            throw Refusal(
                .underSerial, field,
                run.issued > 0
                    ? "A registrar must first cancel \(name)."
                    : "A registrar must first refuse the request for \(name).")
        }
    }

    /// Ends a whole run that the registry had issued. Its numbers stay used.
    mutating func cancel(
        _ run: ProtoCertificateValue, _ range: DRECRange, _ action: ProtoAnchorCertificates,
        by id: AccountID
    ) throws {
        let name = range.series.name(of: action.first...run.last)
        guard action.last == run.last else {
            throw Refusal(.certificateUnknown, "last", "\(name) can only be cancelled whole.")
        }
        let lots = try lots(of: range).map(\.value)
        for owner in Set(lots.map(\.owner)).sorted() {
            try authoriseRegistrar(id, of: run.programme, notOwner: AccountID(owner))
        }
        guard action.document.count == Digest.byteCount else {
            throw Refusal(
                .commitmentInvalid, "document", "\(name) is issued: cancelling needs a document.")
        }
        if let leaf = try state.last(
            atOrBefore: .registryRetirement(range.series, first: action.last),
            downTo: .registryRetirement(range.series, first: 0)),
            try state.decode(ProtoRegistryRetirementValue.self, leaf.value, leaf.key).last
                >= action.first
        {
            throw Refusal(.spent, "first", "The registry has retired a part of \(name).")
        }
        try endEscrows(of: range)
        state.set(nil, for: .certificate(range.series, first: action.first))
        // Older rules let issued certificates be withdrawn; then nothing is left to release.
        if let holder = lots.first?.owner, try !lots.allSatisfy(isWithdrawn) {
            try move(
                [range],
                LotMovement(
                    .release, from: AccountID(holder), outOf: .registryLocked, takesFrozen: true))
        }
        recordCertificates(range.series, action.first...action.last, run, .cancelled)
    }
}
