package import ArgumentParser
import Ledger
import Primitives

/// Whether a new network's certificates are meant to be sold.
package enum NetworkPurpose: EnumerableFlag, Sendable {
    case production
    case trial

    package static func help(for purpose: NetworkPurpose) -> ArgumentHelp? {
        switch purpose {
        case .production:
            "Shared control, a week's notice, approvals of energy, and yields by country."
        case .trial:
            "A network to practise on: one key governs at once, and energy needs no approval."
        }
    }

    var consequence: String {
        switch self {
        case .production: "this is a production network: energy needs a reviewer's approval"
        case .trial: "this is a trial network: it issues unreviewed energy, and its pages say so"
        }
    }
}

extension GenesisDocument {
    /// A production network gets the packaged yield of each country that it has none for, since
    /// such a country would otherwise have a desert's.
    mutating func adoptSettings(for purpose: NetworkPurpose) throws {
        guard purpose == .production else { return }
        useProductionParameters()
        let named: Set<CountryCode> = Set(yields.map(\.country))
        yields += try YieldTable.packaged().filter { !named.contains($0.country) }
        yields.sort { $0.country < $1.country }
    }
}
