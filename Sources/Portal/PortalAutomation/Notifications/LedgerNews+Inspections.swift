import Ledger
import PortalCore
import Primitives
import Wire

/// News for the owners of devices that an inspector's visit did not confirm.
extension LedgerNews {
    static func inspections(_ event: ProtoEvent.OneOf_Event, _ body: ProtoTransactionBody)
        -> [LedgerNews]
    {
        guard case .inspectionChanged(let change) = event, change.step == .findings else {
            return []
        }
        return body.inspect.findings.filter { $0.outcome != .confirmed }.map(adverse)
    }

    private static func adverse(_ finding: ProtoInspectionFinding) -> LedgerNews {
        var range: ProtoDeviceRange = .init()
        range.first = finding.device
        range.last = finding.device
        var news: LedgerNews = .init(kind: .deviceUnconfirmed, audience: .deviceOwners([range]))
        if let evidence = finding.evidence {
            news.page = .caseThread(evidence)
        } else {
            news.page = PortalURL(publicPage: "/devices/\(DeviceID(finding.device))")
        }
        return news
    }
}
