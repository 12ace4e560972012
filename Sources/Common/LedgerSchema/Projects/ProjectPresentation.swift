package import Ledger
import Primitives

/// The owner's statements on a project page.
package struct ProjectPresentation: Equatable, Sendable {
    package static let nameLength: Int = 100
    package static let storyLength: Int = 5_000
    package static let deviceLimit: UInt64 = 10_000
    package static let numberLimit: UInt64 = 1_000_000_000

    package var name: String = ""
    package var story: String = ""
    /// The place in the owner's words, such as "Kisumu County".
    package var region: String = ""
    package var peopleServed: UInt64 = 0
    package var goals: Set<DevelopmentGoal> = []
    package var devices: DeviceRanges = DeviceRanges([DeviceID]())
    package var sellsSpot: Bool = false
    package var sellsForward: Bool = false
    package var minimumKilowattHours: UInt64 = 0
    package var currency: Currency = .dollar
    /// Minor units per MWh; nil if the price is on request.
    package var price: UInt64?
    /// The same with I-RECs; nil if they cost no more.
    package var irecPrice: UInt64?

    package init() {}

    /// Nil if a page from another program is beyond the limits.
    package init?(_ fields: [String: String]) {
        func number(_ name: String, upTo limit: UInt64 = Self.numberLimit) -> UInt64? {
            UInt64(decimal: fields[name] ?? "0").flatMap { $0 <= limit ? $0 : nil }
        }
        (name, story) = (fields["name"] ?? "", fields["story"] ?? "")
        region = fields["region"] ?? ""
        guard (1...Self.nameLength).contains(name.unicodeScalars.count),
            region.unicodeScalars.count <= Self.nameLength,
            story.unicodeScalars.count <= Self.storyLength,
            let devices = DeviceRanges(fields["devices"] ?? ""), devices.count <= Self.deviceLimit,
            let people = number("peopleServed"), let minimum = number("minimumKilowattHours"),
            let price = number("price", upTo: Money.priceLimit),
            let irecPrice = number("irecPrice", upTo: Money.priceLimit),
            let currency = Currency(fields["currency"] ?? "USD"),
            let goals = try? DevelopmentGoal.set(fields["goals"])
        else { return nil }
        (self.devices, self.currency, self.goals) = (devices, currency, goals)
        (peopleServed, minimumKilowattHours) = (people, minimum)
        self.price = price > 0 ? price : nil
        self.irecPrice = irecPrice > 0 ? irecPrice : nil
        (sellsSpot, sellsForward) = (fields["spot"] == "true", fields["forward"] == "true")
    }

    package var fields: [String: String] {
        [
            "name": name, "story": story, "region": region, "peopleServed": "\(peopleServed)",
            "goals": goals.sorted().map { "\($0.rawValue)" }.joined(separator: ","),
            "devices": devices.text, "spot": "\(sellsSpot)", "forward": "\(sellsForward)",
            "minimumKilowattHours": "\(minimumKilowattHours)", "currency": currency.code,
            "price": price.map { "\($0)" } ?? "",
            "irecPrice": irecPrice.map { "\($0)" } ?? "",
        ]
    }
}
