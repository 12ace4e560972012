import LedgerSchema
import Localization
import Markup
import Wire

/// The states of a client, the most urgent first. Several may apply at once.
enum ClientStatus: String, CaseIterable {
    case suspended, pending, disconnected, refused, silent, attention, independent, new, current

    /// Never empty.
    static func all(of client: FleetAccount) -> [ClientStatus] {
        let states = allCases.filter { $0.applies(to: client) }
        return states.isEmpty ? [.current] : states
    }

    static func badge(of client: FleetAccount) -> HTML {
        let status = all(of: client).first ?? .current
        let label = HTML(status.phrase)
        switch status {
        case .suspended: return .status(label, .bad, icon: .cross)
        case .disconnected: return .status(label, .bad, icon: .plug)
        case .pending: return .status(label, .waiting, icon: .clock)
        case .attention: return .status(label, .waiting, icon: .warning)
        case .refused:
            let text = tr(
                "{count} row refused", plural: "{count} rows refused", count: client.refusedRows)
            return .status(text, .waiting, icon: .warning)
        case .silent:
            let count = client.totals.devices[.silent]
            return .status(
                tr("{count} silent", plural: "{count} silent", count: count), .waiting, icon: .clock
            )
        case .independent, .new: return .status(label, .neutral)
        case .current: return .status(label, .good, icon: .check)
        }
    }

    var phrase: Phrase {
        switch self {
        case .suspended: Phrase("Suspended")
        case .pending: Phrase("Awaiting approval")
        case .disconnected: Phrase("Disconnected")
        case .refused: Phrase("Rows refused")
        case .silent: Phrase("Silent devices")
        case .attention: Phrase("Needs attention")
        case .independent: Phrase("Self-managed")
        case .new: Phrase("No readings yet")
        case .current: Phrase("Up to date")
        }
    }

    private func applies(to client: FleetAccount) -> Bool {
        switch self {
        case .suspended: client.status == .suspended
        case .pending: client.status == .pending
        case .disconnected: client.sources.contains(where: \.hasFailed)
        case .refused: client.refusedRows > 0
        case .silent: client.totals.devices[.silent] > 0
        case .attention: client.roles != nil && !Attention.items(of: client).isEmpty
        case .independent: client.roles == nil
        case .new: client.totals.devices.lastReadingDay == nil
        case .current: false
        }
    }
}
