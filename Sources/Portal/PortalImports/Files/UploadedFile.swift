package import Client
import Foundation
import Intake
import Ledger
import Localization
package import Primitives

/// A file with everything that decides how it is read. Its review and its import share this.
package struct UploadedFile: Codable, Sendable {
    package let path: String
    package let account: AccountID
    package let choices: ReadChoices
    package var replaces: Bool

    package init(path: String, account: AccountID, choices: ReadChoices, replaces: Bool = false) {
        self.path = path
        self.account = account
        self.choices = choices
        self.replaces = replaces
    }

    /// The carry file of an account's imports, which is in the folder of the uploads.
    func carryPath(of owner: AccountID) -> String {
        folder + "/\(owner).carry"
    }

    private var folder: String { URL(fileURLWithPath: path).deletingLastPathComponent().path }

    /// Nil unless the file may serve the account's clients.
    func clients(delegating role: KeyRoles, _ client: NodeClient) async throws -> ClientDirectory? {
        guard choices.servesClients == true else { return nil }
        return try await ClientDirectory(of: account, role: role, client)
    }

    func readings(_ client: NodeClient, sentBy key: PublicKey? = nil) async throws -> (
        ReadFile, RecordedReads, warning: ImportProblem?
    ) {
        var recorded = RecordedReads(client: client, owner: account)
        recorded.clients = try await clients(delegating: .metering, client)
        recorded.earlierPayments = PaymentBook.reader(in: folder, clock: client.clock)
        recorded.senderKey = key
        let file = try await recorded.open(TableFile(path: path), try choices.options())
        let warning: ImportProblem? = try await recorded.checkZone(of: file)
        return (file, recorded, warning)
    }
}

/// The rows of a table of devices, a batch at a time, by the account that is to own them.
struct OwnedDeviceRows {
    private let table: TableFile
    private let account: AccountID
    let language: Language?
    private var clients: ClientDirectory?
    private(set) var file: RowFile<DeviceLayout>

    init(_ upload: UploadedFile, batchSize: Int, _ client: NodeClient) async throws {
        table = try TableFile(path: upload.path)
        account = upload.account
        language = upload.choices.language
        clients = try await upload.clients(delegating: .devices, client)
        file = try RowFile.devices(table, batchSize: batchSize, readsClients: clients != nil)
    }

    /// - Parameter refuse: receives the rows that cannot be read or have no clear owner.
    mutating func next(refuse: (RefusedRow) -> Void) async throws -> [(
        owner: AccountID, rows: [DeviceRow]
    )]? {
        guard let batch = try file.nextBatch() else { return nil }
        try await clients?.prepare(for: batch.compactMap { try? $0.get() })
        var owned: [AccountID: [DeviceRow]] = [:]
        for item in batch {
            switch item {
            case .failure(let problem): refuse(RefusedRow(problem))
            case .success(let row):
                do {
                    let owner = try await clients?.owner(of: row) ?? account
                    owned[owner, default: []].append(row)
                } catch let problem as ImportProblem {
                    refuse(
                        RefusedRow(
                            line: row.line, device: row.externalID.text, cause: .unclearClient,
                            problem: problem))
                }
            }
        }
        return owned.sorted { $0.key < $1.key }.map { ($0, $1) }
    }

    func result(_ counts: Job.Counts) -> ImportResult {
        var result: ImportResult = counts.result
        result.ignoredFields = file.unusedColumns
        return result
    }

    /// The rows of these lines as CSV, each with its reason.
    func text(of reasons: [Int: String]) throws -> String {
        try table.text(of: reasons, header: file.header, for: language)
    }
}
