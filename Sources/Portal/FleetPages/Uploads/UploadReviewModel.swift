import Client
import Intake
import PortalCore
import PortalImports
import PortalKit

/// An uploaded file before anything is recorded.
struct UploadReviewModel {
    /// The result of reading the file.
    enum Content {
        case readings(ReadingsFindings)
        case devices(DeviceFindings)
        /// The outline is nil unless the user can settle the problem by choices.
        case unread(ImportProblem, ColumnOutline?)
    }

    let job: Job
    var choices: ReadChoices
    var content: Content
    /// Whether the file is reviewed as a correction.
    var replaces = false
    var mayServeClients = false
    var deviceNames: [String] = []
    /// The devices' time zone, if it applies because neither the file nor the user named one.
    var assumedZone: String?
    /// The devices' time zone, if it does not apply because they have several, or because their
    /// readings may follow another.
    var devicesZone: LocalZone.Proposal?

    /// Whether the choices are those of an earlier file with the same columns.
    var isRemembered: Bool {
        var mapping: ReadChoices = choices.mapping
        var earlier: ReadChoices = job.choices.mapping
        if assumedZone != nil {
            mapping.timeZone = nil
            earlier.timeZone = nil
        }
        return mapping != ReadChoices() && mapping == earlier
    }

    /// The figures that a confirmation refers to; empty if there are no exact ones.
    var figures: String {
        switch content {
        case .readings(let found): found.figures
        case .devices(let found): found.figures
        case .unread: ""
        }
    }

    func download(_ list: ReviewExport.List) -> PortalURL {
        choices.url(.jobRows(list.rawValue)(job.id), replaces: replaces)
    }
}
