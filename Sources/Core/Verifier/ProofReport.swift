package import Primitives
package import Wire

/// What came of checking a proof file: each step with its verdict, four levels apart, and what the
/// file proves where it holds.
package struct ProofReport: Sendable {
    /// What came of one step.
    package enum Verdict: String, Sendable {
        case holds
        case fails
        /// A step that it needs failed.
        case unchecked
        /// Nobody asked for it, and there is nothing of it in the file.
        case notAsked = "not asked"
    }

    /// One step.
    package struct Line: Sendable {
        package let step: ProofStep
        package let verdict: Verdict
        /// What was found, in words.
        package let detail: String
    }

    /// In the order of ``ProofStep``, one for each.
    package internal(set) var lines: [Line] = []
    /// The file is a part of a page, of which nothing else was checked.
    package internal(set) var isInPage = false
    /// Every entry is in the head's log as it was signed.
    package internal(set) var isIncluded = false
    /// The head was voted final, by those whom genesis leads to.
    package internal(set) var isFinal = false
    /// The block that owners, statuses and keys are as of; nil where the state is not proved.
    package internal(set) var current: (height: UInt64, time: Timestamp)?
    /// How many authorities cosigned the head's log.
    package internal(set) var witnesses = 0
    /// What is proved; nil unless everything mandatory holds.
    package internal(set) var statement: ProofStatement?

    /// Fields of a profile that came with the proof.
    package internal(set) var disclosed: [ProfileDisclosure.Field] = []
    /// Whether they are of the profile that the subject committed to, if there are any.
    package internal(set) var isDisclosureProved = true

    /// Whether every mandatory step holds.
    package var holds: Bool {
        isDisclosureProved && lines.count == ProofStep.allCases.count
            && lines.allSatisfy { $0.verdict == .holds || $0.verdict == .notAsked }
    }

    func verdict(of step: ProofStep) -> Verdict? { lines.first { $0.step == step }?.verdict }
}

/// What a file proves, in the order in which it happened.
package struct ProofStatement: Sendable {
    /// Energy of one read in the subject.
    package struct Source: Sendable, Equatable {
        package let device: DeviceID
        package let start: Timestamp
        package let end: Timestamp
        /// In the subject, Wh.
        package let share: WattHours
        /// The entry that placed it.
        package let entry: LogIndex
        /// Whether the reading was taken back later.
        package let isWithdrawn: Bool
        /// Whether its entry says that it was derived from payments, and not measured.
        package let isDerived: Bool
        /// The start of the share on its series' axis, Wh.
        package let offset: UInt64
        /// In seconds; longer than `start` to `end` if the reading was cut.
        package let wholeWindow: Range<UInt64>
    }

    /// What an entry did to some D-RECs.
    package struct Step: Sendable, Equatable {
        package let entry: LogIndex
        package let time: Timestamp
        /// `mint`, or as ``SignedMovement/action``.
        package let action: String
        package internal(set) var range: DRECRange
        /// Nil for a mint.
        package let from: AccountID?
        package let to: AccountID
        /// Of several things that an entry did, from 0.
        let place: Int

        /// Whether both are the same but for the D-RECs.
        func isSame(as other: Step) -> Bool {
            entry == other.entry && action == other.action && from == other.from
                && to == other.to && range.series == other.range.series
        }
    }

    /// Who has some D-RECs as of the head, and whether they are spent.
    package struct Holding: Sendable, Equatable {
        package let range: DRECRange
        package let owner: AccountID
        /// `active`, `listed`, `registry locked`, `redeemed` or `retired`.
        package let status: String
        /// The entry that made its lot.
        package let entry: LogIndex
    }

    /// For whom D-RECs were redeemed, and for what.
    package struct Redemption: Sendable, Equatable {
        package let entry: LogIndex
        package let time: Timestamp
        package let account: AccountID
        package let beneficiary: String
        package let location: String
        package let purpose: String
        package let start: Timestamp
        package let end: Timestamp
        /// All that it redeemed, also outside the subject.
        package let ranges: [DRECRange]
    }

    /// Certificates of 1 MWh that an official registry issued, or was asked for.
    package struct Certificate: Sendable, Equatable {
        package let run: CertificateRun
        package let programme: String
        package let registry: String
        /// Within which the registry's numbers are unique; may be empty.
        package let block: String
        /// Of the first one; the others follow.
        package let number: UInt64
        /// Nil while the registry has not answered.
        package let issued: Timestamp?
    }

    /// Certificates that the registry has retired.
    package struct RegistryRetirement: Sendable, Equatable {
        package let run: CertificateRun
        package let id: String
        package let retired: Timestamp
    }

    /// Readings that others vouch for.
    package struct Verification: Sendable, Equatable {
        /// Who does, and by which entry.
        package struct Attestor: Sendable, Equatable {
            package let account: AccountID
            /// Empty for an individual.
            package let name: String
            package let kind: String
            package let entry: LogIndex
            package let time: Timestamp
            /// Whether the initiative banned it since.
            package let isBanned: Bool
        }

        /// The entry that brought the readings.
        package let entry: LogIndex
        package let account: AccountID
        package let attestors: [Attestor]
        /// Whether it lacks an auditor or an operator without those who were banned.
        let isDoubted: Bool
    }

    /// Attested energy in a place that had been frozen.
    package struct Refill: Sendable, Equatable {
        /// D-RECs of the subject that it reaches into.
        package let range: DRECRange
        /// Restored, corrected or replaced.
        package let kind: Standing.Note
        /// The issue that filled the place.
        package let entry: LogIndex
    }

    /// A project of the subject's D-RECs.
    package struct Project: Sendable, Equatable {
        package let id: PoolID
        /// The country of all its devices.
        package let country: String
        package let grade: ProtoGrade

        package var isAttested: Bool { grade == .attested }
    }

    /// Energy without standing evidence.
    package struct Frozen: Sendable, Equatable {
        /// D-RECs of the subject that it reaches into.
        package let range: DRECRange
        /// The entry that froze it last.
        package let entry: LogIndex
        package let time: Timestamp
    }

    /// An account as of the head.
    package struct Account: Sendable, Equatable {
        package let id: AccountID
        package let kind: String
        /// Empty for an individual.
        package let legalName: String
        package let country: String
        package let status: String
        /// Of an off-chain profile; nil for none.
        package let profileRoot: Digest?
    }

    /// A revision of a device. Whether a later one took its place is not shown by any proof: it
    /// would be another leaf, and nothing tells that there is none.
    package struct Device: Sendable, Equatable {
        package let id: DeviceID
        package let effective: Timestamp
        package let owner: AccountID
        package let kind: String
        package let country: String
        package let capacity: Watts
        package let commissioned: Timestamp
        package let status: String
        /// Of an off-chain profile; nil for none.
        package let profileRoot: Digest?
        /// Earlier energy is claimed elsewhere.
        package let countsFrom: Timestamp?
        /// The same plant under its former owner.
        package let predecessor: DeviceID?
        /// The account that it was sold to, and the device that this account registered.
        package let buyer: AccountID?
        package let successor: DeviceID?
    }

    package let subject: ProofSubject
    package let depth: ProofDepth
    package internal(set) var account: Account?
    package internal(set) var device: Device?
    /// For a subject of several devices; ascending by device and time.
    package internal(set) var revisions: [DeviceRevision] = []
    /// For a subject of claims; ascending by id.
    package internal(set) var claims: [ProvenClaim] = []
    package internal(set) var ranges: [DRECRange] = []
    /// One for each range.
    package internal(set) var standing: [Standing] = []
    /// Before the sixth version, only the attested ones.
    package internal(set) var projects: [Project] = []
    package internal(set) var sources: [Source] = []
    package internal(set) var steps: [Step] = []
    package internal(set) var holdings: [Holding] = []
    package internal(set) var redemptions: [Redemption] = []
    package internal(set) var verifications: [Verification] = []
    package internal(set) var frozen: [Frozen] = []
    /// The facts that recalls add to the standing.
    var marks: [Standing.Fact] = []
    /// The frozen Wh of series whose holes the file does not show.
    var unlocated: [SeriesID: UInt64] = [:]
    package internal(set) var refills: [Refill] = []
    package internal(set) var certificates: [Certificate] = []
    package internal(set) var registryRetirements: [RegistryRetirement] = []

    /// The devices of the sources, ascending and each once.
    package var sourceDevices: [DeviceID] {
        var devices: [DeviceID] = []
        for device in sources.map(\.device).sorted() where device != devices.last {
            devices.append(device)
        }
        return devices
    }

    /// The number of D-RECs, 1 kWh each.
    package var kilowattHours: UInt64 {
        ranges.reduce(0) { sum, range in
            let (total, overflow) = sum.addingReportingOverflow(range.count)
            return overflow ? .max : total
        }
    }

    init(subject: ProofSubject, depth: ProofDepth) {
        self.subject = subject
        self.depth = depth
    }
}
