import Catalogue
import Client
import Foundation
import Ledger
import Markup
import Primitives
import SwiftProtobuf
import Wire

/// Which energy a buyer asks for, as a form says it.
struct ReservationWish {
    let values: FormValues
    /// What is wrong with which field.
    private(set) var problems: [String: String] = [:]
    /// Nil where something is wrong.
    private(set) var terms: ProtoReserve?
    /// What is asked for, with what the devices generate in a year.
    private(set) var sentence = HTML.empty

    /// How long readings may come after the end.
    private static let lateSeconds = 60 * Timestamp.secondsPerDay

    static let frequencies: [(value: String, name: String)] = [
        ("", "any"), ("monthly", "monthly"), ("weekly", "weekly"), ("daily", "daily"),
        ("hourly", "hourly"),
        ("quarterly", "quarterly"),
    ]

    static let fields =
        DeviceWish.questions.map {
            HTML.FormField(
                $0.name, HTML($0.label),
                $0.choices.isEmpty ? .input(HTML($0.input)) : .choice($0.choices),
                isRequired: $0.input == "date")
        } + termFields

    private static let termFields = [
        HTML.FormField(
            "amount", "How many kWh", .input("number"), hint: "0 for all that they generate."),
        HTML.FormField(
            "frequency", "Minimum reading frequency", .choice(frequencies),
            hint: "Coarser readings do not count for you.", isRequired: false),
        HTML.FormField(
            "allBy", "Only if every device is given by", .input("date"),
            hint: "Leave it empty to take whichever devices are given.", isRequired: false),
    ]

    static let names = fields.map(\.name)

    init(_ values: FormValues, of buyer: AccountID, _ client: NodeClient) async throws {
        self.values = values
        let wish = DeviceWish(needsPeriod: true, values.filled(_:))
        var search = wish.criteria
        search.buyer = buyer
        problems = wish.problems
        let amount = values.number("amount")
        if amount == nil { problems["amount"] = "A whole number of kWh, or 0 for all." }
        let frequency = ProtoFrequency(word: values.filled("frequency") ?? "unspecified")
        if frequency == nil { problems["frequency"] = "Choose one, such as monthly." }
        let now = Entrance.now
        let allBy = Moment(argument: values["allBy"]).map {
            $0.timestamp.rawValue + Timestamp.secondsPerDay
        }
        if values.filled("allBy") != nil, allBy ?? 0 <= now {
            problems["allBy"] = "Today or a later day, please."
        }
        if problems["to"] == nil, let end = search.freeUntil?.rawValue {
            if end + ReservationWish.lateSeconds <= now {
                problems["to"] =
                    "That period has ended: buy its certificates, or choose a later day."
            } else if end > now + LedgerLimits.reservationSeconds {
                problems["to"] = "At most ten years ahead, please."
            }
        }
        guard problems.isEmpty, let amount, let from = search.freeFrom, let end = search.freeUntil
        else { return }
        let found: FoundDevices
        do {
            found = try await FoundDevices(search, client)
        } catch ClientFailure.refused(let reason) {
            problems[""] = reason.localized.beginningSentence + "."
            return
        }
        let terms = ProtoReserve.with {
            $0.devices = found.devices.messages
            $0.target = amount
            $0.start = from.rawValue
            $0.end = end.rawValue
            $0.lateSeconds = ReservationWish.lateSeconds
            $0.frequency = frequency ?? .unspecified
            ($0.allOrNone, $0.answerBy) = (allBy != nil, allBy ?? 0)
        }
        self.terms = try await terms.fitted(toRulesOf: client, isInDays: true)
        let expected = search.expected(
            of: found.yearKilowattHours, without: found.recordedKilowattHours)
        tell(found, amount, expected: expected)
    }

    /// ` (Nigeria, School)`
    private var kinds: HTML {
        let words = [
            Country.named(values["country"])?.name, ProtoDeviceKind(word: values["kind"])?.label,
            ProtoOffTaker(word: values["offTaker"])?.label,
        ].compactMap { $0 }
        return words.isEmpty ? .empty : " (\(words.joined(separator: ", ")))"
    }

    private mutating func tell(_ found: FoundDevices, _ amount: UInt64, expected: UInt64) {
        let until: HTML =
            amount == 0
            ? "<strong>all of it</strong>"
            : "until <strong>\(grouped: amount) kWh</strong> have been delivered"
        sentence = """
            You ask \(found.owners) \(found.owners == 1 ? "owner" : "owners") for the energy of \
            <strong>\(count: found.count, "device", "devices")</strong>\(kinds) from \
            \(values["from"]) to \
            \(values["to"]), \(until). They can \
            generate about \(grouped: expected) kWh in that time.
            """
        if found.recordedKilowattHours > 0 {
            sentence += " Time that already has readings is not counted."
        }
        if found.promised > 0 {
            sentence += """
                 \(grouped: found.promised) more would match but are promised to others.
                """
        }
        if expected < amount {
            sentence += """
                </p><p class="notice bad">That is less than you want: ask for more devices or a
                longer time.
                """
        }
    }
}
