import ArgumentParser
import Catalogue
import Client
import Ledger
import Primitives
import Wire

extension MarketCommand {
    struct SellAll: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "sell-all",
            abstract: "Offer all your registry certificates of a programme at one price.",
            discussion: """
                Each run of consecutive certificates becomes an offer. Those that are requested, \
                frozen or doubted are left out.

                Example: drec market sell-all --programme 3 --price 85 --until 2026-12-31 \
                --key developer.key --account A2
                """)
        @OptionGroup var signing: SigningOptions
        @Option(help: "The programme's number; drec programme list has them.") var programme: UInt64
        @Option(help: "EDM for 1 MWh.") var price: UnitsArgument
        @Option(help: "When the offers end.") var until: Moment
        @Option(help: "Only this year's energy.") var vintage: UInt32?
        @OptionGroup var question: Question

        func validate() throws {
            guard price.micro > 0 else { throw ValidationError("--price must be above 0") }
            guard until.timestamp > WallClock.command.now else {
                throw ValidationError("--until must be in the future")
            }
        }

        func run() async throws {
            let signer = try await signing.signer().forManyTransactions()
            let offers = try await offerable(signer).map { range in
                var offer = ProtoOffer()
                (offer.range, offer.price) = (ProtoRange(range), price.micro)
                (offer.least, offer.until) = (1, until.timestamp.rawValue)
                return (range: range, offer: offer)
            }
            if let (range, offer) = offers.first {
                let band = try await OfferPreview(offer, of: range, typed: "", signer.client).band
                if let band { Output.note("\(band)") }
                let amount = offers.reduce(0) { $0 + $1.range.count } / WattHours.drecsPerEAC
                try question.show(
                    "You offer \(amount) MWh at \(price.micro.millionth) EDM per MWh, in "
                        + "\(offers.count.counted("offer")).")
            } else {
                Output.note(
                    "You have no certificates that the registry has issued and that are not on "
                        + "offer yet.")
            }
            var printer = BulkPrinter(
                "offered", by: "eacs", of: offers.count, isJSON: signing.node.json)
            try await signer.submit(
                each: offers.map { ($0.range.shortName, .init(action: .offer($0.offer))) },
                channel: .cli
            ) { printer.show(.string($0), called: $0, $1) }
            try printer.finish()
        }

        /// The whole MWh that a registry has issued and that can be used.
        private func offerable(_ signer: Signer) async throws -> [DRECRange] {
            let client = signer.client
            let ranges = try await client.parts(of: signer.account, .official, vintage: vintage)
                .filter { $0.verdict == .available && $0.use != .requested }.map(\.range).merged
            let projects = try await client.projects(ranges.map(\.series.project))
            return ranges.filter { projects[$0.series.project]?.programme == programme }
                .compactMap { range in
                    let size = WattHours.drecsPerEAC
                    let first = (range.first.rawValue + size - 2) / size + 1
                    let last = range.last.rawValue / size
                    return first <= last ? DRECRange(series: range.series, eacs: first...last) : nil
                }
        }
    }
}
