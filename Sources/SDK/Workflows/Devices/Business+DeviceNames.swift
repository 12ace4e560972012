import Client
import Foundation
import Intake
import Ledger
import LedgerSchema
import Localization
import Primitives

/// Lets a request name devices as their owner does.
extension Business {
    /// The same request with numbers in place of names. A text that reads as a number is one.
    func numberingDevices(in text: @escaping RequestText) async throws -> RequestText {
        var numbered: [RequestField: String] = [:]
        for field in [RequestField.devices, .addDevices, .device] {
            guard let given = text(field), DeviceRanges(fleet: given) == nil else { continue }
            let parts: [String] = given.split { ",;".contains($0) || $0.isNewline }.map {
                $0.trimmingCharacters(in: .whitespaces)
            }
            let numbers: [String] = parts.filter(Self.isNumber)
            let names: [String] = parts.filter { !Self.isNumber($0) }
            guard !names.isEmpty else {
                // A form's tick boxes arrive with semicolons.
                if !numbers.isEmpty { numbered[field] = numbers.joined(separator: ",") }
                continue
            }
            let found: DeviceRanges = try await devices(named: names, field)
            numbered[field] = (numbers + [found.text]).joined(separator: ",")
        }
        return { [numbered] in numbered[$0] ?? text($0) }
    }

    /// Also a wrong number, whose field has a better message than a search would.
    private static func isNumber(_ part: String) -> Bool {
        part.allSatisfy { $0.isNumber || "D. ".contains($0) } || DeviceRanges(fleet: part) != nil
    }

    /// - Parameter names: of the account's or its clients' devices. `A7/LAMP` names the owner too.
    private func devices(named names: [String], _ field: RequestField) async throws -> DeviceRanges
    {
        let clients: [V1.ClientAccount] = try await client.clients(TotalsQuery(account))
        // The search stays among these, or a request could test the names of strangers' devices.
        let owners: [DeviceNaming] = try await client.namings(
            of: [account] + clients.filter { !$0.roles.isEmpty }.map(\.account.id))
        var devices: [DeviceID] = []
        for batch in names.batched(upTo: max(1, DevicePeriod.requestLimit / owners.count)) {
            let parsed: [(owner: AccountID?, id: ExternalID?)] = batch.map(Self.parse)
            let found: [ExternalID: [ResolvedDevice]] = try await client.devices(
                named: Array(Set(parsed.compactMap(\.id))), among: owners)
            for (name, (owner, id)) in zip(batch, parsed) {
                let matches: [DeviceID] = (id.flatMap { found[$0] } ?? [])
                    .filter { owner == nil || $0.owner == owner }.map(\.id)
                guard matches.count == 1 else {
                    let shown: PhraseValue = .user(String(name.prefix(80)))
                    throw InvalidRequest([
                        field: matches.isEmpty
                            ? Phrase(
                                "You have no device “{name}”. Numbers look like D5..9.",
                                ["name": shown])
                            : Phrase(
                                "Several clients have “{name}”. Write it as A7/{name}.",
                                ["name": shown])
                    ])
                }
                devices += matches
            }
        }
        return DeviceRanges(Set(devices))
    }

    private static func parse(_ name: String) -> (owner: AccountID?, id: ExternalID?) {
        let parts: [String] = name.split(separator: "/", maxSplits: 1).map { String($0) }
        let named: AccountID? =
            parts.count == 2 && name.hasPrefix("A") ? AccountID(argument: parts[0]) : nil
        return (named, ExternalID(written: named == nil ? name : parts[1]))
    }
}
