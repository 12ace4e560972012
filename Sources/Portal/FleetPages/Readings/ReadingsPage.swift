import Client
import FormData
import Foundation
import Ledger
import LedgerSchema
import PortalCore
import PortalImports
import PortalKit
import Primitives

/// Handles the page on which readings are uploaded or typed in.
struct ReadingsPage: VisitorPage {
    let visit: Visit
    let jobs: JobService

    func page(_ values: FormValues = FormValues(), problems: [String: String] = [:]) async throws
        -> PortalAnswer
    {
        let query = JobQuery(account: visitor.account, roles: visitor.roles.subtracting(.devices))
        let model = ReadingsModel(
            offersSources: visitor.mayChangeSources,
            mayUpload: visitor.roles.contains(.metering), servesClients: visitor.uploadsForClients,
            deviceNames: try await store.suggestions(for: visitor.account),
            files: try await JobListModel(query, limit: 10, store), values: values,
            problems: problems)
        var view: ReadingsView = .init(model: model)
        if visitor.roles.contains(.devices) {
            view.creditAddsUp =
                try await client.get(.account(visitor.account)).declaration?.creditAddsUp == true
        }
        return .page(view.page)
    }

    func take(_ values: FormValues) async throws -> PortalAnswer {
        if values["do"] == Procedure.declare.rawValue {
            var form: FileForm = .init()
            form.values = values
            return try await perform(form, at: .readings) {
                redirect(to: .readings, saying: $0.notice)
            }
        }
        guard visitor.roles.contains(.metering) else { return Upload.forbidden }
        var problems: [String: String] = [:]
        guard let reading = SingleReading(values, now: context.clock.now, &problems) else {
            return try await page(values, problems: problems)
        }
        let path = jobs.files.temporary()
        defer { try? FileManager.default.removeItem(atPath: path) }
        try UploadFiles.create(path).write(contentsOf: Data(reading.table.utf8))
        var choices = ReadChoices()
        choices.servesClients = visitor.uploadsForClients ? true : nil
        let id = try await jobs.add(
            path, named: "\(reading.device.limited(to: 100)), \(values["from"])", .reads,
            for: visitor.account, visitor.key.publicKey, choices)
        return .redirect(.job(id))
    }
}
