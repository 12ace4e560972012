import Client
import Intake
import Ledger
import LedgerSchema
import Localization
import Primitives
import Wire

/// The papers that owners have sent about the devices of a request, as far as a key may read them.
struct RegistryPapers {
    /// Evident registers a device only with these.
    private static let required: [FileSlot] = [.registry, .metering, .diagram, .photos]

    private let reader: DocumentClient
    private let devices: [DeviceID: RegistryFiles.Device]
    private var documents: [(document: OpenedDocument, devices: [DeviceID])] = []
    /// The written files of each device.
    private var files: [DeviceID: [(slot: String, path: String)]] = [:]
    private(set) var paths: [String] = []
    private(set) var notes: [String] = []

    init(of devices: [DeviceID: RegistryFiles.Device], key: any AccountKey, _ client: NodeClient)
        async throws
    {
        (reader, self.devices) = (DocumentClient(client, key: key), devices)
        let byOwner = Dictionary(grouping: devices.values.map(\.facts), by: \.owner)
        for (owner, owned) in byOwner.sorted(by: { $0.key < $1.key }) {
            let headers: [V1.DocumentHeader] = try await client.all(
                .documents(author: owner, kind: .evidence))
            let opened: [OpenedDocument] = try await reader.open(
                headers.filter { !$0.withdrawn }.sorted { $0.number < $1.number })
            // Only a thread's first document names the devices.
            var covered: [LogIndex: [DeviceID]] = [:]
            for document in opened {
                if let ranges = document.devices() {
                    covered[document.header.number] = owned.map(\.id).filter { ranges.contains($0) }
                }
                guard let ids = covered[document.header.thread], !ids.isEmpty else { continue }
                documents.append((document, ids))
            }
            for problem in Set(opened.compactMap { $0.problem?.description }).sorted() {
                notes.append("some papers of \(owner) are left out: \(problem)")
            }
        }
    }

    /// The required papers that were not written, with the devices that lack them.
    var missing: [(slot: FileSlot, devices: String)] {
        Self.required.compactMap { slot in
            let ids: [DeviceID] = devices.keys.filter { lacks($0, slot) }.sorted()
            return ids.isEmpty ? nil : (slot, DeviceRanges(ids).text)
        }
    }

    /// Writes each file once, since a fleet shares its papers, and a table of them by device.
    mutating func write(with write: RegistryExport.Writer) async throws {
        for (document, ids) in documents {
            for (index, file) in document.files.enumerated() {
                let bytes: [UInt8] = try await reader.file(file, of: document.header)
                let slot: String = FileSlot(rawValue: file.slot)?.rawValue ?? "other"
                let name: String = DocumentFile(name: file.name, bytes: bytes).safeName
                let number: UInt64 = document.header.number.rawValue
                let path: String = "documents/\(slot)/\(number)-\(index + 1)-\(name)"
                try write(path, bytes)
                paths.append(path)
                for id in ids { files[id, default: []].append((slot, path)) }
            }
        }
        var rows: [[String]] = [["Device ID", "D-REC Device ID", "document", "file"]]
        for (id, device) in devices.sorted(by: { $0.key < $1.key }) {
            let names: [String] = [SpreadsheetCell.guarded(device.name), "\(id)"]
            for file in files[id] ?? [] { rows.append(names + [file.slot, file.path]) }
            for slot in Self.required where lacks(id, slot) {
                rows.append(names + [slot.rawValue, "missing"])
            }
        }
        try write("documents.csv", DelimitedText.bytes(of: rows))
    }

    private func lacks(_ device: DeviceID, _ slot: FileSlot) -> Bool {
        files[device]?.contains { $0.slot == slot.rawValue } != true
    }
}
