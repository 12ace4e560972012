package import Client
import Localization
import Markup
package import Primitives

/// A device, an account or a project page that somebody reports.
package enum ReportSubject: Equatable, Sendable {
    case device(DeviceID)
    case account(AccountID)
    case page(LogIndex)

    /// Parses `D5`, `A17` or a page's number, also at the end of a URL.
    package init?(_ text: String) {
        switch Identifier((text.split(separator: "/").last ?? "").uppercased()) {
        case .device(let id): self = .device(id)
        case .account(let id): self = .account(id)
        case .block(let number): self = .page(LogIndex(number.rawValue))
        default: return nil
        }
    }

    var link: HTML {
        switch self {
        case .device(let id): .link("/devices/\(id)", tr("Device {id}", ["id": "\(id)"]))
        case .account(let id): .link("/accounts/\(id)", tr("Account {id}", ["id": "\(id)"]))
        case .page(let number):
            .link("/pages/\(number.rawValue)", "\(tr("Project page")) \(number.rawValue)")
        }
    }

    /// Nil if there is no such subject.
    package func owner(_ client: NodeClient) async throws -> V1.Account? {
        let id: AccountID? =
            switch self {
            case .device(let id): try await client.find(.device(id))?.owner
            case .account(let id): id
            case .page(let number): try await client.find(.document(number))?.author
            }
        guard let id else { return nil }
        return try await client.find(.account(id))
    }
}
