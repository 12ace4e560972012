package import Primitives
package import Wire

extension V1 {
    /// A project page or an offer, with the ledger's facts about it.
    package struct Listing: Response {
        package let page: LogIndex?
        package let offer: LogIndex?
        package let seller: AccountID
        package var clients: [AccountID]?
        package let name: String?
        package let goals: [Int]
        package let peopleServed: UInt64
        package let devices: [ProtoDeviceRange]
        package let countries: [CountryCode]
        package let offTakers: [ProtoOffTaker]
        package let kinds: [ProtoDeviceKind]
        package let availableKilowattHours: UInt64
        package var recall: LogIndex?
        package let forward: Bool
        package let minimumKilowattHours: UInt64
        package let currency: String
        package let price: UInt64?
        package var reviewed: Bool?
        package var grades: [ProtoGrade]?
        package var irecKilowattHours: UInt64?
        package var forwardIrecs: Bool?
        package var irecPrice: UInt64?
    }

    /// One page of a search of the market.
    package struct Market: Response {
        package let items: [WithJSON<Listing>]
    }

    /// The D-RECs that can go into escrow, the oldest vintage first.
    package struct Supply: Response {
        package let kilowattHours: UInt64
        package let ranges: [DRECRange]
    }

    /// A thread's documents, oldest first, and its sales.
    package struct Thread: Response {
        package let documents: [DocumentHeader]
        package let sales: [Sale]
    }

    /// One owner's energy for a reservation in one month.
    package struct Delivery: Response {
        package let month: CivilMonth
        package let wattHours: UInt64

        package init(month: CivilMonth, wattHours: UInt64) {
            self.month = month
            self.wattHours = wattHours
        }
    }
}
