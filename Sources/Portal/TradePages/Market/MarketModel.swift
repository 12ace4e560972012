import Client
import FormData
import LedgerSchema
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// An account's own offers, balance and attested readings.
struct MarketModel: Sendable {
    let now: Timestamp
    let balance: V1.Units
    let ownOffers: PagedList<V1.Offer>
    let verifications: PagedList<V1.Verification>
    let sellers: AccountNames
    let projects: [PoolID: V1.Project]
    /// Some of the ranges that the account could offer. The form accepts any other too.
    let suggestions: [String]

    init(_ trading: Trading, _ values: FormValues) async throws {
        let client = trading.client
        let account = trading.account
        let now = trading.now
        let location = ListLocation(
            path: .market, values: values, filters: ["status"],
            sortingRequests: 2)
        self.now = now
        balance = try await client.get(.balance(of: account)).amount
        ownOffers = try await location.page(
            of: .offers(seller: account), client, cursor: "ownAfter")
        verifications = try await location.page(
            of: .verifications(
                account: account, status: VerificationStatus(rawValue: values["status"])),
            client, cursor: "readingsAfter")
        // A user who sorts is not filling in the form, and the page has no request to spare.
        let isSorted = [ownOffers.sorting, verifications.sorting].contains {
            $0?.order != nil
        }
        let lots = isSorted ? [] : try await client.page(.lots(owner: account)).items
        let shown = ownOffers.items
        sellers = try await client.names(of: shown.map(\.seller))
        let projects = try await client.projects(
            (shown.map(\.range) + lots.map(\.range)).map(\.series.project))
        self.projects = projects
        func offerable(_ kind: HoldingKind) -> [DRECRange] {
            lots.filter {
                kind.includes($0) && projects[$0.range.series.project]?.kind == .attested
            }
            .flatMap(\.parts).filter { $0.verdict == .available }.map(\.range).merged
        }
        // Energy that no registry has issued is sold by the kWh, and must be named as D-RECs.
        suggestions =
            offerable(.official).map(\.shortName) + offerable(.plain).map(\.description)
    }
}

extension V1.Offer {
    /// The range in the unit in which it is sold.
    var name: String { unit == .eac ? range.shortName : range.description }
    var unitSymbol: String { unit == .eac ? "MWh" : "kWh" }
    var path: PortalURL { .offer(entry) }
    var isSellerSuspended: Bool { parts.contains { $0.notes.contains(.holderSuspended) } }
    var isBlocked: Bool { isSellerSuspended || !parts.faults.isEmpty }
}
