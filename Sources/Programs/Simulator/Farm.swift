import Foundation
import Ledger
import Primitives
import SwiftProtobuf
import Wire

/// A farm that sells through escrow while its device is suspended and reinstated, and a household
/// that changes its takeover key (L39 to L44). Each step waits until the previous one is final.
struct Farm {
    private typealias Submission = ClientScript.Submission

    private static let setupSteps: UInt64 = 2
    private static let roundSteps: UInt64 = 4
    private static let beginning: UInt64 = World.beginning / 1_000
    /// 2021-01-01T00:00:00Z in seconds.
    private static let firstDay: UInt64 = 1_609_459_200

    private var step: UInt64 = 0
    private(set) var script: ClientScript = ClientScript()
    private var sale: UInt64 = 0
    /// The number of takeovers, which is in the names of the household's keys.
    private var generation: Int = 0

    private var round: UInt64 { (step - Farm.setupSteps) / Farm.roundSteps }
    private var household: String { "household \(generation)" }

    /// Returns the next step's transactions, or those that the node has not finalised yet.
    mutating func nextTransactions(_ view: Governor.View, pen: inout Pen) throws -> [Data] {
        let missing: [Data] = script.open { view.place($0) != nil }
        guard missing.isEmpty else { return missing }
        let next: [Submission] = try submissions(
            after: script.entries(view).first ?? 0, view, network: pen.network)
        step += 1
        return try script.sign(next, view, pen: &pen)
    }

    /// - Parameter entry: the log index of the previous step's first transaction.
    private mutating func submissions(
        after entry: UInt64, _ view: Governor.View, network: Digest
    ) throws -> [Submission] {
        if step == 0 {
            return try ["farm", "retailer", household].map { try registration($0, network) }
        }
        if step == 1 {
            let pump: ProtoDeviceRegistration = Workload.device("pump", "TZA")
            return [
                Submission(
                    action: .registerDevices(.with { $0.devices = [pump] }), signers: ["farm"])
            ]
        }
        switch (step - Farm.setupSteps) % Farm.roundSteps {
        case 0:
            // The veto of the second round bars the initiative for the rest of the run.
            let proposer: String = round < 2 ? World.keeper : household
            return try [
                request(view), reading(hour: 9, isValid: true, view),
                keyChange(to: Farm.key("proposed \(round)"), by: proposer, view),
            ]
        case 1:
            return try [
                escrow(for: entry, view), suspension(.underInvestigation, view),
                reading(hour: 10, isValid: false, view),
            ]
        case 2:
            sale = entry
            return try [
                settlement(.paid, by: "retailer"), reading(hour: 11, isValid: false, view),
                settlement(.deliver, by: "retailer", isValid: false),
                settlement(.cancel, by: "farm", isValid: false),
                takeover(with: "proposed \(round)", isValid: false), endOfProposal(view),
            ]
        default: return try [suspension(.unspecified, view)] + closing
        }
    }

    // MARK: Accounts

    private static func key(_ name: String) -> Data { Data(World.key(name).publicKey.bytes) }

    private static func grant(_ name: String) -> ProtoKeyGrant {
        .with { ($0.publicKey, $0.roles) = (key(name), KeyRoles.all.rawValue) }
    }

    private func registration(_ name: String, _ network: Digest) throws -> Submission {
        let action: Action = .registerAccount(
            .with {
                ($0.kind, $0.legalName, $0.country) = (.developer, name, "TZA")
                ($0.keys, $0.takeoverKey) = ([Farm.grant(name)], Farm.key("\(name) sheet"))
                $0.allowsRecovery = true
            })
        return Submission(
            action: try action.consented(
                by: [World.key(name)], network: network, account: .initiative,
                notAfter: Timestamp(Farm.beginning + 86_400)), signers: [World.keeper])
    }

    private func keyChange(to key: Data, by name: String, _ view: Governor.View) throws
        -> Submission
    {
        let subject: UInt64 = try view.account(household)
        return Submission(
            action: .replaceTakeoverKey(.with { ($0.account, $0.key) = (subject, key) }),
            signers: [name])
    }

    private func takeover(with sheet: String, isValid: Bool) -> Submission {
        let heir: String = "household \(generation + 1)"
        let action: ProtoTakeOver = .with {
            ($0.keys, $0.takeoverKey) = ([Farm.grant(heir)], Farm.key("\(heir) sheet"))
        }
        return Submission(
            action: .takeOver(action), signers: [sheet, heir], account: household, isValid: isValid)
    }

    /// A takeover or a veto, in turn.
    private mutating func endOfProposal(_ view: Governor.View) throws -> Submission {
        guard round.isMultiple(of: 2) else { return try keyChange(to: Data(), by: household, view) }
        defer { generation += 1 }
        return takeover(with: "\(household) sheet", isValid: true)
    }

    // MARK: The device

    private func device(_ view: Governor.View) throws -> UInt64 {
        let key: StateKey = .externalID(Digest.sha256(Array("pump".utf8)))
        return try view.state.message(ProtoReferenceValue.self, for: key)?.number ?? 0
    }

    private func reading(hour: UInt64, isValid: Bool, _ view: Governor.View) throws -> Submission {
        let start: UInt64 = Farm.firstDay + round * 86_400 + hour * 3_600
        let row: ReadRow = ReadRow(
            device: DeviceID(try device(view)), start: Timestamp(start),
            end: Timestamp(start + 3_600), energy: WattHours(10_000), kind: .history)
        return Submission(
            action: .submitReads(.with { $0.usesAllowance = true }), signers: ["farm"],
            reads: [row], isValid: isValid)
    }

    private func suspension(_ reason: ProtoSuspensionReason, _ view: Governor.View) throws
        -> Submission
    {
        let pump: UInt64 = try device(view)
        return Submission(
            action: .suspendDevice(.with { ($0.device, $0.reason) = (pump, reason) }),
            signers: [World.keeper])
    }

    // MARK: Sales

    private func request(_ view: Governor.View) throws -> Submission {
        let action: ProtoCommitDocument = try .with {
            ($0.kind, $0.readers) = (.request, [try view.account("farm")])
            $0.commitment = Data(Digest.sha256(Array("terms \(round)".utf8)).bytes)
        }
        return Submission(action: .commitDocument(action), signers: ["retailer"])
    }

    private func escrow(for request: UInt64, _ view: Governor.View) throws -> Submission {
        let farm: UInt64 = try view.account("farm")
        let leaf: StateLeaf? = try view.state.first(
            atOrAfter: StateKey(.defaultProject, farm, 0),
            upTo: StateKey(.defaultProject, farm, .max))
        let project: UInt64 = try ProtoReferenceValue(serializedBytes: leaf?.value ?? Data()).number
        var action: ProtoOpenSale = ProtoOpenSale()
        (action.request, action.buyer) = (request, try view.account("retailer"))
        action.payBy = Farm.beginning + 30 * 86_400
        for first: UInt64 in [10 * round + 1, 10 * round + 6] {
            action.ranges.append(
                .with {
                    ($0.project, $0.vintage, $0.first, $0.last) = (project, 2021, first, first + 2)
                })
        }
        return Submission(action: .openSale(action), signers: ["farm"])
    }

    private func settlement(_ step: ProtoSaleStep, by name: String, isValid: Bool = true)
        -> Submission
    {
        Submission(
            action: .settleSale(.with { ($0.sale, $0.step) = (sale, step) }), signers: [name],
            isValid: isValid)
    }

    private var closing: [Submission] {
        switch round % 4 {
        case 0: [settlement(.deliver, by: "farm")]
        case 1:
            [
                settlement(.cancel, by: "retailer", isValid: false),
                settlement(.deliver, by: "farm", isValid: false),
            ]
        case 2: [settlement(.cancel, by: World.keeper)]
        default: [settlement(.deliver, by: World.keeper)]
        }
    }
}
