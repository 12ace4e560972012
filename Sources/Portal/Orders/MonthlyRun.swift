import Client
import Foundation
import Ledger
import Primitives
import Wire

/// One month of an order that redeems or transfers, in as many transactions as its lots need.
struct MonthlyRun {
    /// Longer than any outage after which an order resumes.
    private static let rememberedSeconds: UInt64 = 400 * 86_400

    let order: StandingOrder
    let entrance: Entrance
    let origins: Origins
    private var client: NodeClient { entrance.client }

    /// The kWh to move this month, as they were first computed.
    ///
    /// - Returns: nil if version 0.6.0 has already run this month.
    func plan() async throws -> UInt64? {
        let operation = Outbox.Operation(number: order.number("plan \(order.publicKey.hex)"))
        let plan = try await entrance.outbox.once(operation, recovered: { _ in "0" }, work: amount)
        let numbers = (plan ?? "").split(separator: " ").compactMap { UInt64($0) }
        // Version 0.6.0 stored the nonce that the month's only transaction would use.
        if numbers.count == 2 {
            let next = try await client.nextNonce(of: order.publicKey).rawValue
            if next > numbers[1], next >> 32 == 0 { return nil }
        }
        return numbers.first ?? 0
    }

    private func amount() async throws -> String {
        // After a restore the first plan is lost, and a new one would count later energy.
        if try await entrance.outbox.isOnLedger(step(0)) { return "0" }
        return "\(try await OrderAmount(order.values, of: order.account, client).kilowattHours)"
    }

    /// - Returns: the result, in words.
    func run(by signer: Signer) async throws -> String {
        guard let goal = try await plan() else { return "done; Activity has the details" }
        var lots: ArraySlice<DRECRange>?
        var moved: UInt64 = 0
        for number in 0... {
            let result: String?
            do {
                result = try await entrance.outbox.once(step(number), recovered: kilowattHours) {
                    guard moved < goal else { return "0" }
                    var rest =
                        if let lots { lots } else {
                            try await OrderAmount(order.values, of: order.account, client).lots[...]
                        }
                    let ranges = Holdings.portion(of: &rest, upTo: goal - moved)
                    lots = rest
                    if !ranges.isEmpty { try await move(ranges, by: signer) }
                    return "\(ranges.reduce(0) { $0 + $1.count })"
                }
            } catch ClientFailure.refused(let reason) where moved > 0 {
                throw ClientFailure.refused("After \(moved) of \(goal) kWh: \(reason)")
            }
            guard let count = result.flatMap({ UInt64($0) }), count > 0 else { break }
            moved += count
        }
        guard moved > 0 else { return "there were no certificates" }
        guard kind == .transfer else {
            return "\(moved) kWh used for \(order.values["beneficiary"] ?? "")"
        }
        let recipient = try await OrderWords.name(of: order.values["to"] ?? "", client)
        return "\(moved) kWh transferred to \(recipient)"
    }

    private var kind: CertificateDeed.Kind { order.values["deed"] == "use" ? .use : .transfer }

    private func step(_ number: Int) -> Outbox.Operation {
        Outbox.Operation(
            number: order.number("step \(number) \(order.publicKey.hex)"),
            scope: Outbox.Scope(key: order.publicKey, account: order.account, action: kind.action),
            seconds: MonthlyRun.rememberedSeconds)
    }

    private func kilowattHours(of done: Outbox.Done) async throws -> String {
        let action = try await client.json("/v1/entries/\(done.entry.rawValue)")["action"]
        let ranges = action?.texts("ranges").compactMap { DRECRange($0) } ?? []
        return "\(ranges.reduce(0) { $0 + $1.count })"
    }

    private func move(_ ranges: [DRECRange], by signer: Signer) async throws {
        var values = FormValues()
        for (name, value) in order.values { values.add(value, as: name) }
        values.add(ranges.map(\.description).joined(separator: " "), as: "drecs")
        values.add("\(order.month.start)".prefix(7).description, as: "period")
        let deed = try await CertificateDeed(values, of: order.account, client, origins)
        guard let action = deed.action, deed.problems.isEmpty else {
            throw ClientFailure.refused(deed.problems.values.sorted().joined(separator: " "))
        }
        _ = try await signer.submit(action, channel: .web)
    }
}
