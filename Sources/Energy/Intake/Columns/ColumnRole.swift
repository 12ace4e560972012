package import Localization

/// The use of a column in a file of readings. Raw values are frozen, since mappings are stored.
package enum ColumnRole: String, CaseIterable, Sendable, Codable {
    case generation, device, client, start, end
    /// The time of day, beside a column with the date.
    case clock
    case consumption, grid
    /// Generation since installation, which only serves as a cross-check.
    case counter
    case ignored
    /// The unit, kind or time zone of each row. It is detected and cannot be assigned.
    case detail

    /// The headers of a column of clients, as letters and digits in lower case.
    static let clientNames = ["client", "clientid", "clientname", "clientaccount", "cliente"]

    package var label: Phrase {
        switch self {
        case .generation: Phrase("Solar generation")
        case .device: Phrase("Device ID")
        case .client: Phrase("Client")
        case .start: Phrase("Start of reading")
        case .end: Phrase("End of reading")
        case .clock: Phrase("Time of day")
        case .consumption: Phrase("Consumption")
        case .grid: Phrase("Grid import or export")
        case .counter: Phrase("Lifetime counter")
        case .ignored: Phrase("Ignore this column")
        case .detail: Phrase("Detail of the reading")
        }
    }
}

extension ReadOptions {
    /// The columns to which the user gave a role, ascending.
    func columns(as role: ColumnRole) -> [Int] { roles.filter { $0.value == role }.keys.sorted() }

    /// The same for a role that only one column can have.
    func column(as role: ColumnRole) throws(IntakeError) -> Int? {
        let found = columns(as: role)
        guard found.count <= 1 else { throw .question(.repeatedRole(role)) }
        return found.first
    }
}
