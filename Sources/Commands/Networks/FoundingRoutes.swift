import ArgumentParser
import Ledger
import Primitives
import Wire

/// What a network knows of verified energy from its beginning; the initiative can set it later.
struct FoundingRoutes: ParsableArguments {
    @Option(help: "CSV of registries' programmes, such as Genesis/programmes.csv.")
    var programmes: String?
    @Option(help: "EDM, the units of account, that the initiative has: all that will ever exist.")
    var units: UnitsArgument?

    /// Nil where nothing is asked for, and then the document says nothing of it.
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
