import ArgumentParser
import Ledger
import Primitives
import Wire

/// A new network's programmes, units and safe settings. The initiative can also set them later.
struct FoundingRoutes: ParsableArguments {
    @Option(help: "CSV of registries' programmes, such as Genesis/programmes.csv.")
    var programmes: String?
    @Option(help: "EDM, the units of account, that the initiative has: all that will ever exist.")
    var units: UnitsArgument?
    @Flag var purpose: NetworkPurpose = .production

    /// Nil if no option is given; the genesis file then omits the section.
    func routes() throws -> GenesisDocument.Routes? {
        guard programmes != nil || units != nil else { return nil }
        var routes = GenesisDocument.Routes()
        if let programmes {
            routes.programmes = try ProgrammeTable(programmes).programmes
                .sorted { $0.number < $1.number }
        }
        if let units {
            var share = ProtoUnitShare()
            share.account = AccountID.initiative.rawValue
            share.micro = units.micro
            routes.units = [share]
        }
        return routes
    }
}
