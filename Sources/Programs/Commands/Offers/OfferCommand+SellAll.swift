import ArgumentParser
import Client
import Ledger
import LedgerSchema
import Localization
import Primitives
import Wire
import Workflows

extension OfferCommand {
    struct SellAll: OperationCommand {
        static let configuration = CommandConfiguration(
            commandName: "sell-all",
            abstract: "Offer all your registry certificates of a programme at one price.",
            discussion: """
                Each run of consecutive certificates becomes an offer. Those that are requested, \
                frozen or doubted are left out.

                Example: drec offer sell-all --programme 3 --price 85 --through 2026-12-31 \
                --key developer.key --account A2
                """)
        @OptionGroup var signing: SigningOptions
        @OptionGroup var idempotency: IdempotencyOption
        @Option(help: "The programme's number; drec programme list has them.") var programme: UInt64
        @Option(help: "EDM for 1 MWh.") var price: UnitsArgument
        @OptionGroup var end: PeriodEnd
        @Option(help: "Only this year's energy.") var vintage: UInt32?
        @OptionGroup var question: Question

        func validate() throws {
            guard price.micro > 0 else { throw ValidationError("--price must be above 0") }
            _ = try until()
        }

        private func until() throws -> Timestamp {
            guard let until = try end.timestamp() else { throw PeriodEnd.missing }
            return until
        }

        func run() async throws {
            try await carryOut(
                set: .trading, printing: BulkPrinter("offered", by: "eacs", isJSON: signing.json),
                offer)
        }

        private func offer(_ set: SetOperation, _ printer: inout BulkPrinter) async throws {
            guard try until() > WallClock.command.now else {
                throw ValidationError("--through or --until must be in the future")
            }
            let signer: Signer = set.signer
            let checked: CheckedOffers = try await check(offerable(signer), signer)
            let offers: [(range: DRECRange, offer: ProtoOffer)] = checked.valid
            if !offers.isEmpty {
                if let band = checked.band { Output.note("\(band)") }
                let amount = offers.reduce(0) { $0 + $1.range.count } / WattHours.drecsPerEAC
                try question.show(
                    "You offer \(amount) MWh at \(price.micro.millionth) EDM per MWh, in "
                        + "\(offers.count.counted("offer")).")
            } else if checked.refused.isEmpty {
                Output.note(
                    "You have no certificates that the registry has issued and that are not on "
                        + "offer yet.")
            }
            printer.total = offers.count + checked.refused.count
            for (name, reason) in checked.refused {
                printer.show(.string(name), called: name, .refused(reason))
            }
            try await set.submit(
                each: offers.map { ($0.range.shortName, .init(action: .offer($0.offer))) },
                channel: .cli
            ) { printer.show(.string($0), called: $0, $1) }
        }

        private struct CheckedOffers {
            var valid: [(range: DRECRange, offer: ProtoOffer)] = []
            var refused: [(name: String, reason: FailureReason)] = []
            var band: Phrase?
        }

        /// Applies the checks of a single offer, so that the seller confirms only valid ones.
        private func check(_ ranges: [DRECRange], _ signer: Signer) async throws -> CheckedOffers {
            let trading: Trading = Trading(signer.account, signer.client)
            var checked: CheckedOffers = CheckedOffers()
            for range in ranges {
                var offer: ProtoOffer = ProtoOffer()
                offer.range = ProtoRange(range)
                offer.price = price.micro
                offer.least = 1
                offer.until = try until().rawValue
                do {
                    checked.band = try await trading.preview(offer, typed: "").band
                    checked.valid.append((range, offer))
                } catch let invalid as InvalidRequest {
                    checked.refused.append((range.shortName, FailureReason(invalid.phrase)))
                }
            }
            return checked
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
