import Client
import Intake
import Ledger
import PortalCore
import PortalImports
import PortalKit
import Primitives
import Wire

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

    /// Whether the choices are those of an earlier file with the same columns.
    var isRemembered: Bool {
        var mapping: ReadChoices = choices.mapping
        if assumedZone != nil { mapping.timeZone = nil }
        return mapping != ReadChoices() && mapping == job.choices.mapping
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

extension UploadReviewModel {
    init(_ job: Job, _ file: UploadedFile, _ visitor: Visitor, _ jobs: JobService) async throws {
        let reader = jobs.reader
        let store = jobs.context.store
        var content: Content
        do {
            if job.kind == .devices {
                let found = try await reader.devices(file)
                try await store.note(clients: found.owners.map(\.id), ofJob: job.id)
                content = .devices(found)
            } else {
                let found = try await reader.readings(file)
                try await store.note(clients: found.owners.map(\.id), ofJob: job.id)
                for case (let owner?, let devices) in Dictionary(
                    grouping: found.devices, by: \.owner) where found.counts[.unchecked] == nil
                {
                    try await store.remember(
                        devices.compactMap { ExternalID($0.name) }.map { ($0, $0.text) }, of: owner)
                }
                content = .readings(found)
            }
        } catch var problem as ImportProblem {
            // The user's own choices may be at fault, and must stay open to change.
            if problem.remedy == nil,
                file.choices.mapping != ReadChoices() || file.choices.sheet != nil
            {
                problem.remedy = .choose([])
            }
            content = .unread(
                problem,
                problem.remedy == nil
                    ? nil
                    : try await reader.outline(
                        at: file.path, sheet: file.choices.sheet, for: job.account))
        }
        self.init(
            job: job, choices: file.choices, content: content, replaces: file.replaces,
            mayServeClients: !visitor.isClient && visitor.ownKind.maySponsor,
            deviceNames: try await store.suggestions(for: job.account))
    }
}
