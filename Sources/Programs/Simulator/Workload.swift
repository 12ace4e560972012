import Foundation
import Ledger
import Primitives
import SwiftProtobuf
import Wire

/// What clients hand in: accounts that depend on nothing, and one story of settling, reads, mints,
/// trades, redemptions, energy that was reserved and reads that are taken back, each step after the
/// one before is final.
struct Workload {
    var pen: Pen
    /// The first two accounts that clients found.
    private let developer: UInt64
    private let buyer: UInt64
    private var accountCount = 0
    /// Handed in, in order.
    private var sent: [(id: Digest, bytes: Data)] = []
    private var storyStep = 0
    private var storyID: Digest?
    private var day: UInt64 = 0
    /// Never handed on, where a defect says so.
    private var marked: Digest?

    /// 2021-01-01T00:00:00Z in seconds.
    private static let firstDay: UInt64 = 1_609_459_200
    /// D-RECs that each day's reads complete.
    private static let daily: UInt64 = 12

    /// Energy of reads that were wrong, and of a day's that were reserved: the fourth one meets the
    /// target before it ends.
    private static let wrongEnergy: UInt64 = 3_100
    private static let reservedDRECs: UInt64 = 10

    /// - Parameter firstAccount: the one after those of the founding document.
    init(network: Digest, firstAccount: UInt64) {
        pen = Pen(network: network)
        developer = firstAccount
        buyer = firstAccount + 1
    }

    func isMarked(_ id: Digest) -> Bool { marked == id }

    /// What is not final, in the order in which it was handed in.
    func open(isFinal: (Digest) -> Bool) -> [Data] {
        sent.filter { !isFinal($0.id) }.map(\.bytes)
    }

    /// The story's accounts have their numbers, so that others may come.
    var hasFirstAccounts: Bool { storyStep > 2 }

    /// The first day's D-RECs are there.
    var hasDRECs: Bool { storyStep > 6 }
    /// Numbers of those that the story leaves alone.
    static let spareDRECs: ClosedRange<UInt64> = 7...daily

    /// A trade of one of them, which nobody here remembers.
    mutating func trade(_ number: UInt64, toBuyer: Bool) -> Data {
        pen.sign(
            .trade(
                .with {
                    $0.ranges = [Workload.range(number, number)]
                    $0.to = toBuyer ? buyer : developer
                }), as: toBuyer ? developer : buyer, by: [toBuyer ? "developer" : "buyer"])
    }

    /// The next ones: the story's next step where it may come, and now and then an account.
    ///
    /// - Parameter entry: the place in the log of what is final.
    mutating func nextTransactions(entry: (Digest) -> UInt64?) -> [Data] {
        var next: [Data] = []
        let isFinal: (Digest) -> Bool = { entry($0) != nil }
        if storyID.map(isFinal) ?? true {
            let bytes = nextStep(after: storyID.flatMap(entry) ?? 0)
            storyID = sent.last?.id
            next.append(bytes)
        } else {
            next += open(isFinal: isFinal)
        }
        if hasFirstAccounts { next.append(account()) }
        return next
    }

    private mutating func nextStep(after entry: UInt64) -> Data {
        storyStep += 1
        switch storyStep {
        case 1: return register("developer", .developer)
        case 2: return register("buyer", .buyer)
        case 3:
            return note(
                .registerDevices(
                    .with {
                        $0.devices = [
                            Workload.device("one", "ZAF"), Workload.device("two", "KEN"),
                            Workload.device("three", "UGA"),
                        ]
                    }),
                as: developer, by: ["developer"])
        case 4: return note(.reserve(Workload.reservation), as: buyer, by: ["buyer"])
        case 5:
            return note(
                .answerReservation(
                    .with {
                        $0.reservation = entry
                        $0.devices = Workload.reservation.devices
                    }), as: developer, by: ["developer"])
        default: return nextOfDay(after: entry)
        }
    }

    /// All that the third device generates, up to a target.
    private static let reservation = ProtoReserve.with {
        $0.devices = [.with { ($0.first, $0.last) = (3, 3) }]
        $0.target = reservedDRECs
        $0.start = firstDay
        $0.end = firstDay + 3_650 * 86_400
        $0.frequency = .daily
    }

    private func read(_ device: UInt64, _ energy: UInt64) -> ReadRow {
        let start = Workload.firstDay + day * 86_400 + 9 * 3_600
        return ReadRow(
            device: DeviceID(device), start: Timestamp(start), end: Timestamp(start + 6 * 3_600),
            energy: WattHours(energy), kind: .history)
    }

    /// Reads and mint, a trade of some of it, a redemption of some of that, reads that a buyer had
    /// reserved, and reads of another device that are taken back; then the next day.
    ///
    /// - Parameter entry: the place in the log of the step before.
    private mutating func nextOfDay(after entry: UInt64) -> Data {
        let buyer = buyer
        let first = day * Workload.daily + 1
        let step = (storyStep - 6) % 6
        if day % 2 == 1, step > 3 { return strangeWeek(after: entry, isOver: step == 5) }
        switch step {
        case 0:
            return note(
                .submitReads(.with { $0.usesAllowance = true }), as: developer, by: ["developer"],
                reads: [read(1, 12_345)])
        case 1:
            return note(
                .trade(
                    .with {
                        $0.ranges = [Workload.range(first, first + 5)]
                        $0.to = buyer
                    }), as: developer, by: ["developer"])
        case 3:
            return note(
                .submitReads(.with { $0.usesAllowance = true }), as: developer, by: ["developer"],
                reads: [read(3, Workload.wrongEnergy)])
        case 4:
            return note(
                .submitReads(.with { $0.usesAllowance = true }), as: developer, by: ["developer"],
                reads: [read(2, Workload.wrongEnergy)])
        case 5:
            defer { day += 1 }
            return note(
                .withdrawReads(.with { $0.entry = entry }), as: developer, by: ["developer"],
                reads: [read(2, Workload.wrongEnergy)])
        default:
            return note(
                .redeem(
                    .with {
                        $0.ranges = [Workload.range(first, first + 2)]
                        $0.beneficiary = "A school"
                        $0.location = "ZAF"
                        $0.purpose = "Its electricity of a year"
                        $0.periodStart = Workload.firstDay
                        $0.periodEnd = Workload.firstDay + 365 * 86_400
                    }), as: buyer, by: ["buyer"])
        }
    }

    /// More than the sun gives a device in a week of winter: it waits for a review, and its owner
    /// takes it back.
    private mutating func strangeWeek(after entry: UInt64, isOver: Bool) -> Data {
        let start = Workload.firstDay - 200 * 86_400
        let reads = [
            ReadRow(
                device: DeviceID(2), start: Timestamp(start),
                end: Timestamp(start + 7 * 86_400), energy: WattHours(6_500_000), kind: .history)
        ]
        guard isOver else {
            return note(
                .submitReads(.with { $0.deferMint = true }), as: developer, by: ["developer"],
                reads: reads)
        }
        day += 1
        return note(
            .reviewEvidence(
                .with {
                    $0.evidence = entry
                    $0.verdict = .free
                }), as: developer, by: ["developer"], reads: reads)
    }

    /// An account that depends on nothing but the initiative.
    mutating func account() -> Data {
        accountCount += 1
        let bytes = register("account \(accountCount)", .buyer)
        if accountCount == 2 { marked = sent.last?.id }
        return bytes
    }

    private mutating func register(_ name: String, _ kind: ProtoAccountKind) -> Data {
        note(
            .registerAccount(
                .with {
                    $0.kind = kind
                    $0.legalName = name
                    $0.country = "ZAF"
                    $0.keys = [
                        .with {
                            $0.publicKey = Data(World.key(name).publicKey.bytes)
                            $0.roles = KeyRoles.all.rawValue
                        }
                    ]
                }), as: AccountID.initiative.rawValue, by: ["initiative", name])
    }

    /// Signs with the next nonces of the named keys, and remembers.
    private mutating func note(
        _ action: ProtoTransactionBody.OneOf_Action, as account: UInt64, by names: [String],
        reads: [ReadRow] = []
    ) -> Data {
        let bytes = pen.sign(action, as: account, by: names, reads: reads)
        if let id = try? Transaction(decoding: bytes, network: pen.network).id {
            sent.append((id, bytes))
        }
        return bytes
    }

    /// A rooftop of 100 kW, commissioned on 2019-01-01. Each country has a project of its own.
    static func device(_ name: String, _ country: String) -> ProtoDeviceRegistration {
        .with {
            $0.externalIDHash = Data(Digest.sha256(Array(name.utf8)).bytes)
            $0.details = .with {
                $0.kind = .rooftop
                $0.country = country
                $0.fuelCode = 100
                $0.typeCode = 120
                $0.capacityWatts = 100_000
                $0.commissioned = 1_546_300_800
                $0.grid = .captive
                $0.offTaker = .industrial
                $0.source = .platform
                $0.latitudeE2 = -2_625
                $0.longitudeE2 = 2_810
            }
        }
    }

    private static func range(_ first: UInt64, _ last: UInt64) -> ProtoRange {
        .with {
            $0.project = 101
            $0.vintage = 2021
            $0.first = first
            $0.last = last
        }
    }
}
