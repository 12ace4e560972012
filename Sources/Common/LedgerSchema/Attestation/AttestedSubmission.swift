import Ledger
package import Localization
package import Primitives
package import Wire

/// Readings that attestors vouch for, or may.
package struct AttestedSubmission: Sendable {
    /// The entry that brought them.
    package let entry: LogIndex
    package let value: ProtoVerificationValue

    package init(entry: LogIndex, value: ProtoVerificationValue) {
        self.entry = entry
        self.value = value
    }

    package var status: VerificationStatus {
        if value.correctedBy > 0 { return .corrected }
        if value.isIssued { return .issued }
        return value.issuedAt > 0 ? .frozen : .open
    }
}

/// How far readings have come.
package enum VerificationStatus: String, CaseIterable, Phrased, Sendable {
    /// Attestors are missing, or nobody has issued its energy.
    case open
    case issued
    /// The quorum is gone, and what was issued is frozen.
    case frozen
    /// Others have taken their place.
    case corrected

    /// As lists are searched by; frozen.
    package var number: UInt64 {
        switch self {
        case .open: 1
        case .issued: 2
        case .frozen: 3
        case .corrected: 4
        }
    }

    package var phrase: Phrase {
        switch self {
        case .open: Phrase("Not issued yet")
        case .issued: Phrase("Issued")
        case .frozen: Phrase("Frozen")
        case .corrected: Phrase("Corrected")
        }
    }

    static var choices: [Choice] { allCases.map { Choice($0) } }
}

extension Choice {
    fileprivate init(_ status: VerificationStatus) {
        number = Int(status.number)
        name = status.rawValue
        phrase = status.phrase
        tone = .plain
    }
}

extension AttestedSubmission: NumberedItem {
    package static let fields = Fields<AttestedSubmission>("Verification") {
        Field("entry", "Readings", .verification) { $0.entry.rawValue }
        Field("account", "Account", .account) { $0.value.account }
        Field("project", "Pool", .project) { $0.value.project }
        Field("status", "Status", .word(VerificationStatus.allCases.map(\.rawValue))) {
            $0.status.rawValue
        }
        Field("wattHours", "Energy", .wattHours) { $0.value.wattHours }
        Field("submitted", "Submitted", .time) { $0.value.time }
        Field("readsRoot", "Root of the readings", .hash) { $0.value.readsRoot }
        Field("readsCount", "Readings", .small) { $0.value.count }
        Field("attestations", "Attested by", .list(.record(attestation))) {
            $0.value.attestations
        }
        Field("issuedByEntry", "Issued by", .entryPlusOne) { $0.value.issuedAt }
        Field("corrects", "In place of", .entryOrNone) { $0.value.corrects }
        Field("correctedBy", "Corrected by", .entryOrNone) { $0.value.correctedBy }
        Field(
            "correctedRows", "Corrected rows", CertificateActions.rowRuns,
            about: "Rows that corrections have replaced; the energy is that of the others."
        ) { RowMarks($0.value.correctedRows).runs }
    }

    private static let attestation = Fields<ProtoAttestation>("Attestation") {
        Field("account", "Attestor", .account) { $0.account }
        Field("entry", "Attested by", .entry) { $0.entry }
        Field("revokedByEntry", "Revoked by", .entryPlusOne) { $0.revokedAt }
    }

    package static let list = ListDescription<AttestedSubmission>(
        "verifications", Phrase("Readings for registry certificates"), verb: "attestation list",
        count: {
            Phrase("{count} batch of readings", plural: "{count} batches of readings", count: $0)
        },
        filters: [
            Filter(.verificationOwner, "account", "Account", .account) {
                [.number($0.value.account)]
            },
            Filter(
                .verificationAttestor, "attestor", "Attested by", .account,
                about: "Also what this account has revoked."
            ) {
                $0.value.attestations.map { .number($0.account) }
            },
            Filter(
                .verificationStatus, "status", "Status", .choice(VerificationStatus.choices)
            ) {
                [.number($0.status.number)]
            },
        ]
    )

    package static let numbers = ItemNumbers.leaves(.verification)
    package var position: UInt64 { entry.rawValue }

    package static func read(
        _ number: UInt64, from records: some RecordReader
    ) throws -> AttestedSubmission? {
        let entry = LogIndex(number)
        return try records.message(ProtoVerificationValue.self, for: .verification(entry)).map {
            AttestedSubmission(entry: entry, value: $0)
        }
    }
}

/// Who may vouch for readings.
package struct AttestorRecord: Sendable {
    package let id: AccountID
    package let value: ProtoAttestorValue

    package init(id: AccountID, value: ProtoAttestorValue) {
        self.id = id
        self.value = value
    }
}

extension AttestorRecord: NumberedItem {
    package static let fields = Fields<AttestorRecord>("Attestor") {
        Field("account", "Account", .account) { $0.id.rawValue }
        Field("until", "Listed until", .time) { $0.value.until }
        Field("bannedByEntry", "Banned by", .entryPlusOne) { $0.value.bannedAt }
    }

    package static let list = ListDescription<AttestorRecord>(
        "attestors", Phrase("Attestors"), verb: "attestor list",
        count: { Phrase("{count} attestor", plural: "{count} attestors", count: $0) }, filters: []
    )

    package static let numbers = ItemNumbers.leaves(.attestor)
    package var position: UInt64 { id.rawValue }

    package static func read(
        _ number: UInt64, from records: some RecordReader
    ) throws -> AttestorRecord? {
        let id = AccountID(number)
        return try records.message(ProtoAttestorValue.self, for: .attestor(id)).map {
            AttestorRecord(id: id, value: $0)
        }
    }
}
