import Foundation
package import Ledger
package import Localization
package import Primitives
package import Wire

/// A public statement that D-RECs were used.
package struct RedemptionRecord: Sendable {
    package let entry: LogIndex
    /// Nil where the node does not hold the entry itself.
    package let transaction: Digest?
    package let value: ProtoRedemptionValue
    /// The facts that the state adds to the redemption, such as energy that was frozen since.
    package var findings: [DRECRange: [Standing.Fact]] = [:]
    package var refills: [RefillRecord] = []
    /// The redeemer's legal name or id, if that is not the beneficiary.
    package var agent: String?
    /// The replaced claims that have counted it, from its own to the last before the current one.
    package var restatements: [ProtoClaimValue] = []
    /// The first readings behind it, with their claim ids. Lists have none.
    package private(set) var readings: [ReadWindow] = []
    package private(set) var claimIDs: [Digest] = []

    /// The readings that a statement names.
    package static let readingLimit: Int = 20

    package init(entry: LogIndex, transaction: Digest?, value: ProtoRedemptionValue) {
        self.entry = entry
        self.transaction = transaction
        self.value = value
    }

    /// - Parameter readings: one more than the limit, if there are more.
    package mutating func name(readings: [ReadWindow], network: Digest) {
        self.readings = readings
        claimIDs = ReadWindow.claimIDs(
            of: Array(readings.prefix(Self.readingLimit)), network: network)
    }

    /// The claim whose report may count it now; nil if it is bound to none.
    package var currentClaim: Digest? {
        guard let last = restatements.last else { return value.boundClaim }
        return Digest(bytes: last.successor)
    }

    /// Anybody can name any beneficiary, so another's name never stands alone.
    package var claim: Phrase {
        let name: PhraseValue = .user(value.beneficiary)
        return agent.map {
            Phrase(
                "{account}, on behalf of {beneficiary}",
                ["account": PhraseValue.user($0), "beneficiary": name])
        } ?? Phrase(value: name)
    }

    /// kWh redeemed.
    package var count: UInt64 { value.ranges.kilowattHours }

    package var ranges: [DRECRange] { value.ranges.compactMap { DRECRange($0) } }

    /// The standing of one of its ranges.
    package func standing(of range: DRECRange, adding notes: [Standing.Fact] = []) -> Standing {
        Standing(of: range, facts: [.verdict(.redeemed, range)] + (findings[range] ?? []) + notes)
    }

    package var parts: [Standing.Part] { ranges.flatMap { standing(of: $0).parts } }

    /// With the notes that need the history.
    package func parts(with generation: GenerationSummary) -> [Standing.Part] {
        ranges.flatMap { standing(of: $0, adding: generation.history).parts }
    }
}

extension RedemptionRecord: NumberedItem {
    package static let fields = Fields<RedemptionRecord>("Redemption") {
        Field("entry", "Statement", .redemption) { $0.entry.rawValue }
        Field("transaction", "Transaction", .optional(.transaction)) { $0.transaction }
        Field("account", "Redeemed by", .account) { $0.value.account }
        Field("ranges", "D-RECs", .list(.drecs)) { $0.value.ranges }
        Field("kilowattHours", "kWh", .kilowattHours) { $0.count }
        Field("beneficiary", "Beneficiary", .text, about: "For whom.") { $0.value.beneficiary }
        Field("location", "Country of consumption", .country) { $0.value.location }
        Field("purpose", "Purpose", .text, about: "For what.") { $0.value.purpose }
        Field("periodStart", "Period from", .time) { $0.value.periodStart }
        Field("periodEnd", "Period until", .time) { $0.value.periodEnd }
        Field("time", "Time", .time) { $0.value.time }
        Standing.fields.of { (record: Self) in record.parts }
        Field(
            "claim", "Redeemed by", .text, about: "`X`, or `X, on behalf of Y` for another's name."
        ) { $0.claim.description }
        Field(
            "boundClaim", "Bound to claim", .later(.digest),
            about: "The id of the claim on consumption that it was redeemed for, or bound to later."
        ) { $0.value.boundClaim }
        Field(
            "restatements", "Restatements", Kind.list(.record(restatement)).later { $0.isEmpty },
            about: "The claims that counted it and were replaced, oldest first."
        ) { $0.restatements }
        Field(
            "claimIds", "Readings and their ids", Kind.list(.digest).later { $0.isEmpty },
            about: "The `claimId` of each of its first 20 readings. Lists leave it out."
        ) { $0.claimIDs }
        Field(
            "hasMoreClaimIds", "More readings", Kind.flag.later { !$0 },
            about: "The provenance of its ranges has the others."
        ) { $0.readings.count > readingLimit }
        Field(
            "refills", "Other readings since the issue",
            Kind.list(.record(RefillRecord.fields)).later { $0.isEmpty },
            about: "Attested D-RECs that were corrected or filled with other energy."
        ) { $0.refills }
    }

    private static let restatement = Fields<ProtoClaimValue>("Restatement") {
        Field("claim", "Claim id", .hash) { $0.claim }
        Field("successor", "Replaced by", .hash) { $0.successor }
        Field("entry", "Ledger entry", .entry) { $0.replacedBy }
        Field("time", "Time", .time) { $0.replacedAt }
    }

    package static let list = ListDescription<RedemptionRecord>(
        "redemptions", Phrase("Redemption statements"), verb: "redemption list",
        count: { Phrase("{count} statement", plural: "{count} statements", count: $0) },
        filters: [
            // Two texts may share the head of their hashes.
            Filter(
                .redemptionBeneficiary, "beneficiary", "Beneficiary, exact name", .name,
                isExact: false
            ) {
                [.text($0.value.beneficiary)]
            },
            Filter(
                .redemptionClaimant, "claimant", "On behalf of",
                .choice(Claimant.allCases.map { Choice($0) }),
                about: "Whether the beneficiary is the redeemer's legal name.", isExact: false
            ) {
                [.number(UInt64(($0.agent == nil ? Claimant.own : .other).rawValue))]
            },
            Filter(.redemptionLocation, "location", "Country of consumption", .country) {
                [.country($0.value.location)]
            },
            Filter(.redemptionVintage, "vintage", "Year generated", .year) {
                $0.value.ranges.map { .number(UInt64($0.vintage)) }
            },
            Filter(.redemptionYear, "year", "Year redeemed", .year) { [.year($0.value.time)] },
            Filter(.redemptionAccount, "account", "Redeemed by", .account) {
                [.number($0.value.account)]
            },
        ]
    )

    package static let numbers = ItemNumbers.leaves(.redemption)
    package var position: UInt64 { entry.rawValue }

    package static func read(
        _ number: UInt64, from records: some RecordReader
    ) throws -> RedemptionRecord? {
        let entry = LogIndex(number)
        guard let value = try records.message(ProtoRedemptionValue.self, for: .redemption(entry))
        else { return nil }
        var record = RedemptionRecord(
            entry: entry, transaction: try records.transactionID(at: entry), value: value)
        let account: AccountID = AccountID(value.account)
        let name: String =
            try records.message(ProtoAccountValue.self, for: .account(account))?.legalName ?? ""
        if name != value.beneficiary { record.agent = name.isEmpty ? "\(account)" : name }
        // The ledger limits the length of this line.
        while let id = record.currentClaim,
            let claim = try records.message(ProtoClaimValue.self, for: .claim(id, of: account)),
            !claim.successor.isEmpty
        {
            record.restatements.append(claim)
        }
        for range in record.ranges {
            record.findings[range] = try records.findings(
                about: LotRecord(
                    range: range, owner: AccountID(value.account), status: .redeemed, entry: entry))
            record.refills += try records.refills(in: range)
        }
        return record
    }
}

/// Whether a company redeemed for itself.
package enum Claimant: Int, CaseIterable, Sendable {
    case own = 1
    case other

    package var phrase: Phrase {
        self == .own ? Phrase("The company itself") : Phrase("Others, in its name")
    }
}
