import Client
import FormData
import Intake
import Ledger
import Localization
import Markup
import PortalImports
import PortalKit
import Primitives

/// The certificates that a file would give, the fate of its rows, and the button that confirms.
struct IssuanceView {
    let model: UploadReviewModel
    let found: ReadingsFindings

    /// Withdrawals, reservations and unchecked rows each move the number that is finally issued.
    private var isExact: Bool {
        found.counts[.unchecked] == nil && found.corrections.before == 0
            && !found.issuance.hasReservations
            // Batches are sent side by side, and the first to arrive gets the allowance.
            && (found.issuance.declaredWattHours == nil
                || found.total <= LedgerLimits.readsPerTransaction)
    }

    private var needsApproval: Bool {
        found.issuance.waitingWattHours != found.issuance.pausedWattHours
    }

    var html: HTML {
        let rows = ReadForecast.Outcome.allCases.compactMap { outcome -> (HTML, HTML)? in
            guard let count = found.counts[outcome].map(HTML.init(count:)) else { return nil }
            return (outcome.label, outcome == .refused ? .link("#problems", count) : count)
        }
        let isLowerBound = found.counts[.unchecked] != nil
        let sign = isLowerBound ? "≥ " : isExact ? "" : "≈ "
        return """
            <section class="sticky stack"><div><h2>\(tr("What will be issued"))</h2>
            <p class="number">\(sign)\(grouped: found.issuance.drecs)\(HTML.small(tr("D-RECs")))</p>
            \(HTML.small(remarks))</div>
            \(HTML.amounts(facts))<h3>\(found.isWide ? tr("Readings") : tr("Rows"))</h3>
            \(HTML.amounts(rows, total: (tr("Total"), HTML(count: found.total))))\
            \(confirmation)\(JobView.discardButton(model.job))</section>

            """
    }

    private var remarks: HTML {
        let size = tr(
            "{energy} MWh. Each D-REC is 1 kWh.",
            ["energy": PhraseValue.number(found.issuance.drecs.thousandth)])
        var sentences: [HTML] = [size]
        if found.issuance.hasReservations {
            sentences.append(tr("Reserved energy is issued to its buyer."))
        }
        if let declared = found.issuance.declaredWattHours {
            sentences.append(
                tr(
                    "{energy} kWh have no approval, and get the lowest grade for good: Declared.",
                    ["energy": PhraseValue.number(declared.thousandth)]))
        }
        if needsApproval {
            sentences.append(
                tr("Energy waits until a reviewer approves its device, and then gets its grade."))
        }
        return .sentences(sentences)
    }

    private var facts: [(name: HTML, value: HTML)] {
        let issued = found.issuance
        var facts: [(name: HTML, value: HTML)] = []
        if let first = found.owners.first {
            let all = tr("{count} account", plural: "{count} accounts", count: found.owners.count)
            facts.append(
                (
                    tr("Issued to"),
                    found.owners.count == 1 ? HTML(user: first.name) : .link("#clients", all)
                ))
        }
        if let period = found.period { facts.append((tr("Period"), HTML(days: period))) }
        facts.append((tr("Devices"), HTML(count: found.matchedDevices)))
        let paused: UInt64 = issued.pausedWattHours ?? 0
        let energies = [
            (tr("Issued now"), issued.wattHours),
            (tr("From earlier readings"), issued.broughtForward),
            (tr("Carried forward"), issued.carriedForward),
            (tr("Issued after a check"), issued.heldWattHours),
            (tr("Needs an approval"), (issued.waitingWattHours ?? 0) - paused),
            (tr("Paused by a recall"), paused),
        ]
        facts += energies.filter { $1 > 0 }.map { ($0, "\(decimal: $1.thousandth)\u{A0}kWh") }
        if found.corrections.before > 0 {
            let energy: UInt64 = found.corrections.before + found.result.lostWattHours
            let withdrawn: UInt64 = (energy + WattHours.perDREC - 1) / WattHours.perDREC
            facts.append((tr("D-RECs withdrawn"), "≈ \(grouped: withdrawn)"))
        }
        return facts
    }

    private var confirmation: HTML {
        // Running and reversed payments change what the portal keeps.
        let changesPayments: Bool = found.isDerived && found.counts[.empty] != nil
        guard
            changesPayments
                || found.counts.keys.contains(where: {
                    $0.isNew || $0 == .unchecked || $0 == .known
                })
        else {
            return "<p>\(tr("No row of this file can be recorded."))</p>\n"
        }
        let count = found.issuance.drecs
        let label =
            found.corrections.before > 0 || model.replaces && found.counts[.unchecked] != nil
            ? tr("Correct these readings")
            : isExact && count > 0 && found.issuance.declaredWattHours == nil && !needsApproval
                ? tr("Issue {count} D-REC", plural: "Issue {count} D-RECs", count: count)
                : tr("Record these readings")
        var fields =
            model.choices.hidden + .hidden(JobPage.signatureName, found.outline.signature ?? "")
        fields += .hidden(ConfirmationPage.previewName, model.figures)
        if needsApproval || found.issuance.declaredWattHours != nil {
            fields += .check(
                ReadChoices.declaredName, "yes",
                tr("Do not wait: issue what my allowance covers as Declared, the lowest grade"),
                isOn: false)
        }
        if model.replaces { fields += .hidden("replace", "yes") }
        return .confirmation(.form(model.job.url, label, fields))
            + .small(
                tr("This adds the readings to the public ledger. Nothing has been recorded yet."))
    }
}

extension ReadForecast.Outcome {
    fileprivate var label: HTML {
        let (icon, name): (Icon, HTML) =
            switch self {
            case .accepted: (.check, tr("Accepted", context: "rows"))
            case .corrected: (.transfer, tr("Corrections"))
            case .heldForReview: (.clock, tr("Held for a review", context: "rows"))
            case .heldForAttestors: (.clock, tr("Held for attestation", context: "rows"))
            case .known: (.document, tr("Already recorded", context: "rows"))
            case .duplicate: (.copy, tr("Duplicates"))
            case .refused: (.cross, tr("Refused", context: "rows"))
            case .empty: (.sliders, tr("Empty or left out", context: "rows"))
            case .unchecked: (.help, tr("Not checked yet", context: "rows"))
            }
        return icon.html + " " + name
    }
}
