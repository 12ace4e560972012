package import Ledger
package import Primitives
package import Wire

/// A card of the market: a project page, or an offer for EDM.
package struct MarketListing: Sendable {
    /// The ledger's facts about a set of devices.
    package struct Devices: Sendable {
        package var all: DeviceRanges = DeviceRanges([DeviceID]())
        package var suspended: Set<DeviceID> = []
        /// The seller's clients that own some of them.
        package var clients: Set<AccountID> = []
        package var origins: OriginFilter = OriginFilter()
        package var watts: UInt64 = 0
        /// The expected energy of those that can be committed first.
        package var yearlyWattHours: UInt64 = 0
        /// Set if all are committed now, and some become free within a year.
        package var freeFrom: Timestamp?
        package var reviewed: UInt64 = 0
        /// Each reviewer's latest valid review.
        package var reviews: [UInt64: ProtoReviewValue] = [:]
        package var hasEstimates: Bool = false
        /// Whether some are tied to a facility, so that their future energy can become I-RECs.
        package var hasFacility: Bool = false
        package var hasAttested: Bool = false
        package var areOnGrid: Bool = true
        /// Unlike the opposite of ``areOnGrid``, it ignores devices whose connection is not stated.
        package var hasOffGrid: Bool = false
        /// The earliest year of commissioning.
        package var firstYear: Int = .max

        package init() {}

        package var areReviewed: Bool { reviewed > 0 && reviewed == all.count }
    }

    /// The kWh that can be bought now.
    package struct Stock: Sendable {
        private var amounts: [UInt32: [ProtoGrade: UInt64]] = [:]

        package init() {}

        package var vintages: [UInt32] { amounts.keys.sorted() }
        package var grades: [ProtoGrade] { Set(amounts.values.flatMap(\.keys)).sorted() }
        package var kilowattHours: UInt64 { amounts.values.flatMap(\.values).reduce(0, +) }

        package mutating func add(_ count: UInt64, of vintage: UInt32, _ grade: ProtoGrade) {
            amounts[vintage, default: [:]][grade, default: 0] += count
        }

        /// The part of the accepted vintages and grades.
        package func accepted(by origin: OriginFilter) -> Stock {
            var stock: Stock = Stock()
            stock.amounts = amounts.mapValues { $0.filter { origin.accepts($0.key) } }
                .filter { origin.accepts(vintage: $0.key) && !$0.value.isEmpty }
            return stock
        }
    }

    /// A published project page.
    package struct Page: Sendable {
        package let record: DocumentRecord
        package let presentation: ProjectPresentation
        package let photos: [Digest]

        package init?(_ record: DocumentRecord, _ document: Document) {
            guard let presentation = ProjectPresentation(document.fields) else { return nil }
            self.record = record
            self.presentation = presentation
            photos = document.attachments.map(\.hash)
        }

        package var path: String { "/pages/\(record.number.rawValue)" }

        package func path(ofPhoto hash: Digest) -> String {
            "/v1/pages/\(record.number.rawValue)/photo?file=\(hash.hex)"
        }
    }

    /// The offer's entry, or else the page's number.
    package let number: LogIndex
    package let seller: AccountRecord
    /// An offer has one if all of its energy is from that page's devices.
    package let page: Page?
    package let devices: Devices
    package var offer: OfferRecord?
    package var available: Stock = Stock()
    /// The whole MWh that are I-RECs, or can be requested as a facility's.
    package var irecs: Stock = .init()
    /// The name of the reviewer who checked the seller's papers.
    package var checkedBy: String?
    /// Whether more may be available, which a node that began from a snapshot cannot tell.
    package var isStockUnknown: Bool = false

    package init(_ number: LogIndex, seller: AccountRecord, page: Page?, devices: Devices) {
        (self.number, self.seller, self.page, self.devices) = (number, seller, page, devices)
    }

    /// The latest recall of its devices that is in force, or else open.
    package var recall: RecallRecord?
    /// Whether a recall keeps its seller from selling.
    package var isRestricted: Bool = false

    package var kilowattHours: UInt64 { available.kilowattHours }

    /// The grades of the energy for sale, ascending. Future energy counts as its devices are now.
    package var grades: [ProtoGrade] {
        let future: [ProtoGrade] = sellsForward ? [devices.areReviewed ? .reviewed : .declared] : []
        return Set(available.grades + irecs.grades + future).sorted()
    }

    package var sellsForward: Bool {
        offer == nil && page?.presentation.sellsForward == true && devices.yearlyWattHours > 0
            && seller.value.status == .active && !isRestricted
    }

    package var sellsForwardIRECs: Bool { sellsForward && devices.hasFacility }
    package var sellsIRECs: Bool { irecs.kilowattHours > 0 || sellsForwardIRECs }

    /// Whether its page has a price for I-RECs that none of its devices is set up for.
    package var lacksFacility: Bool {
        statements.irecPrice != nil && !devices.hasFacility && !devices.hasAttested
    }

    package var irecPrice: Money? {
        guard let own = statements.irecPrice else { return price }
        return Money(own, statements.currency)
    }

    /// The price of a MWh; nil if it is on request.
    package var price: Money? {
        if let offer = offer?.value {
            return Money(UInt128(offer.terms.price) * (offer.whole ? 1 : 1_000), .edm)
        }
        return page.flatMap { page in
            page.presentation.price.map { Money($0, page.presentation.currency) }
        }
    }

    private var statements: ProjectPresentation { page?.presentation ?? ProjectPresentation() }
}

extension MarketListing: Described {
    package static let fields: Fields<MarketListing> = Fields("Listing") {
        Field("page", "Project page", .optional(.entry)) { $0.page?.record.number.rawValue }
        Field("offer", "Offer", .optional(.offer)) { $0.offer?.entry.rawValue }
        Field("seller", "Seller", .account) { $0.seller.id.rawValue }
        Field("name", "Name", .textOrNone) { $0.statements.name }
        Field("story", "Story", .textOrNone) { $0.statements.story }
        Field("region", "Region", .textOrNone) { $0.statements.region }
        Field("peopleServed", "People served", .number) { $0.statements.peopleServed }
        Field("goals", "Sustainable Development Goals", .list(.small)) {
            $0.statements.goals.sorted().map(\.rawValue)
        }
        Field("photos", "Photos", .list(.digest)) { $0.page?.photos ?? [] }
        Field("devices", "Devices", .list(.deviceRange)) { $0.devices.all.messages }
        Field("capacityWatts", "Capacity", .watts) { $0.devices.watts }
        Field("countries", "Countries", .list(.country)) {
            $0.devices.origins.countries.map(\.description).sorted()
        }
        Field("offTakers", "Off-taker", .list(.choice)) {
            ProtoOffTaker.allCases.filter($0.devices.origins.offTakers.contains)
        }
        Field("kinds", "Device type", .list(.choice)) {
            ProtoDeviceKind.allCases.filter($0.devices.origins.kinds.contains)
        }
        Field("reviewed", "Reviewed", .flag, about: "All its devices.") { $0.devices.areReviewed }
        Field("availableKilowattHours", "Available now", .kilowattHours) { $0.kilowattHours }
        Field(
            "availableUnknown", "Unknown on this node", .flag,
            about: "More may be available: this node lacks the history."
        ) { $0.isStockUnknown }
        Field("vintages", "Year generated", .list(.small)) { $0.available.vintages }
        Field("grades", "Grade", .list(.choice), about: "Of the energy for sale.") { $0.grades }
        Field("forward", "Future energy", .flag) { $0.sellsForward }
        Field("expectedWattHours", "Expected in a year", .wattHours) { $0.devices.yearlyWattHours }
        Field("forwardFrom", "Start", .timeOrNone, about: "Of future energy; null for now.") {
            $0.devices.freeFrom?.rawValue ?? 0
        }
        Field("minimumKilowattHours", "Minimum order, kWh", .kilowattHours) {
            $0.offer.map { $0.value.terms.least * $0.value.unitSize }
                ?? $0.statements.minimumKilowattHours
        }
        Field("currency", "Currency", .text) { ($0.price?.currency ?? $0.statements.currency).code }
        Field("price", "Price", .optional(.number), about: "Minor units per MWh; null on request.")
        {
            $0.price.map { UInt64(clamping: $0.minor) }
        }
        Field("recall", "Recall", .later(.entry)) { $0.recall?.entry.rawValue }
        Field("irecKilowattHours", "With I-RECs", Kind.kilowattHours.later) {
            $0.irecs.kilowattHours
        }
        Field("forwardIrecs", "Future energy", Kind.flag.later { !$0 }, about: "With I-RECs.") {
            $0.sellsForwardIRECs
        }
        Field("irecPrice", "Price per MWh with I-RECs", .later(.number)) { $0.statements.irecPrice }
        Field("clients", "Clients", Kind.list(.account).later { $0.isEmpty }) {
            $0.devices.clients.map(\.rawValue).sorted()
        }
    }
}
