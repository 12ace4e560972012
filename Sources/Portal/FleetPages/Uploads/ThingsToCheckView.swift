import Client
import Intake
import Ledger
import Localization
import Markup
import PortalCore
import PortalImports
import PortalKit

/// The rows of a file of readings that are refused, held or doubtful.
struct ThingsToCheckView {
    private static let shownDoubts = 5

    let model: UploadReviewModel
    let found: ReadingsFindings

    private var correction: PortalURL? {
        model.replaces ? nil : model.choices.url(model.job.url, replaces: true)
    }

    var html: HTML {
        let refusals = RefusalsView(summary: found.refusals, correction: correction)
        let tasks =
            refusals.tasks + unpaid + doubts + ReadForecast.Outcome.allCases.compactMap(task)
        let isPartial = found.refusals.count > 0 && found.counts.keys.contains(where: \.isNew)
        return refusals.card(
            tasks,
            note: isPartial
                ? tr("You can issue the rest now and upload corrected rows later.") : .empty,
            download: model.download(.refused))
    }

    private var unpaid: [HTML] {
        guard let correction, !found.result.overstatedDevices.isEmpty else { return [] }
        return [
            .task(
                .warning, .waiting, tr("Readings cover time that is no longer paid"), .empty,
                action: .linkButton(correction, tr("Preview as a correction")))
        ]
    }

    private var doubts: [HTML] {
        let shown = found.devices.prefix(Self.shownDoubts).compactMap { device in
            device.doubt.map {
                HTML.task(
                    .warning, .waiting,
                    tr("Check the readings of {device}", ["device": HTML(user: device.name)]),
                    HTML($0.formPhrase))
            }
        }
        let rest = found.doubtCount - shown.count
        guard rest > 0 else { return shown }
        return shown + [
            .task(
                .warning, .waiting,
                tr(
                    "{count} more device has unusual readings",
                    plural: "{count} more devices have unusual readings", count: rest), .empty,
                action: .linkButton(model.download(.devices), tr("Download all")))
        ]
    }

    private func task(_ outcome: ReadForecast.Outcome) -> HTML? {
        guard let count = found.counts[outcome] else { return nil }
        return switch outcome {
        case .heldForReview:
            .task(
                .clock, .waiting,
                tr(
                    "{count} reading is above the expected generation",
                    plural: "{count} readings are above the expected generation", count: count),
                tr("Such readings are recorded, and issued once a reviewer releases them."))
        case .duplicate:
            .task(
                .copy, .neutral,
                tr("{count} row appears twice", plural: "{count} rows appear twice", count: count),
                tr("The values are identical, so each is counted once."))
        case .unchecked:
            .task(
                .clock, .neutral,
                tr(
                    "{count} row is not checked yet", plural: "{count} rows are not checked yet",
                    count: count),
                tr("The file is too large for a full preview.") + " "
                    + (model.replaces
                        ? tr(
                            """
                            When you confirm, these rows also replace recorded readings that \
                            differ.
                            """
                        ) : tr("These rows are checked when you confirm.")),
                action: correction.map { .linkButton($0, tr("Preview as a correction")) } ?? .empty)
        case .accepted, .corrected, .heldForAttestors, .known, .refused, .empty: nil
        }
    }
}
