package import Client
import Foundation
import Ledger
package import LedgerSchema
package import Localization
import Primitives
import SwiftProtobuf
package import Wire

extension RequestReader {
    mutating func declaration() -> ProtoDeclare {
        var action: ProtoDeclare = .init()
        action.ownAttributes = ProtoAnswer(flag(.ownAttributes))
        action.notTraded = ProtoAnswer(flag(.notTraded))
        action.creditAddsUp = ProtoAnswer(flag(.creditAddsUp))
        action.tradeAccount = registryCode(.tradeAccount) ?? ""
        return action
    }

    mutating func registryCode(_ field: RequestField) -> String? {
        optional(
            field, Phrase("Enter the registry’s code: up to 64 letters, digits, dots, _ or -.")
        ) { $0.isRegistryCode ? $0 : nil }
    }
}

extension NodeClient {
    /// The first programme that issues certificates without attestation; nil if there is none.
    package func irecProgramme() async throws -> V1.Programme? {
        try await all(.programmes).first { !$0.attested && DueCertificates.issuesByPeriod($0) }
    }
}

/// An owner's declaration, and its facilities.
extension Business {
    func declare(_ input: inout RequestReader) async throws -> Outcome {
        let action: ProtoDeclare = input.declaration()
        if action == ProtoDeclare(), input.invalid.problems.isEmpty {
            input.require(.ownAttributes)
        }
        try input.invalid.check()
        guard try await isNew(action) else {
            return Outcome(number: LogIndex(0), message: Phrase("Nothing has changed."))
        }
        return Outcome(
            number: try await submit(.declare(action)), message: Phrase("It is on the ledger."))
    }

    func declareIfNew(_ action: ProtoDeclare) async throws {
        guard action != ProtoDeclare(), try await isNew(action) else { return }
        try await Signer.repeatable { try await submit(.declare(action)) }
    }

    func declareIfNew(_ action: ProtoDeclare, in plan: Plan) async throws {
        if action != ProtoDeclare(), try await isNew(action) { plan.add(.declare(action)) }
    }

    private func isNew(_ action: ProtoDeclare) async throws -> Bool {
        let old: ProtoDeclarationValue = try await client.get(.account(account)).declared
        let code: String = old.tradeAccount.isEmpty ? ProtoDeclare.noTradeAccount : old.tradeAccount
        return ![.unspecified, old.ownAttributes].contains(action.ownAttributes)
            || ![.unspecified, old.notTraded].contains(action.notTraded)
            || ![.unspecified, old.creditAddsUp].contains(action.creditAddsUp)
            || !["", code].contains(action.tradeAccount)
    }

    func programme(_ input: inout RequestReader) async throws -> V1.Programme {
        let found: V1.Programme? =
            if let text = input.text(.programme) {
                try await client.all(.programmes).first { "\($0.number)" == text }
            } else {
                try await client.irecProgramme()
            }
        guard let found else {
            throw InvalidRequest([.programme: Phrase("There is no such programme.")])
        }
        return found
    }

    func openFacility(_ input: inout RequestReader) async throws -> Outcome {
        let opened: (pool: V1.Project, message: Phrase) = try await openFacility(
            .init(), input.text)
        return Outcome(number: opened.pool.entry, message: opened.message)
    }

    /// Repeating it does only what is missing, so it also adds devices to a facility.
    ///
    /// - Parameter start: has the fields that only the command offers.
    package func openFacility(
        _ start: ProtoOpenProject, _ text: @escaping (RequestField) -> String?
    ) async throws
        -> (pool: V1.Project, message: Phrase)
    {
        var input: RequestReader = .init(text)
        var action: ProtoOpenProject = start
        let programme: V1.Programme = try await programme(&input)
        action.programme = programme.number
        input.require(.facility)
        action.facility =
            programme.attested ? input.words(.facility) : input.registryCode(.facility) ?? ""
        action.attested = input.flag(.attested) == true && !programme.attested
        let devices: DeviceRanges? = input.optional(
            .devices, Phrase("Their numbers, such as D5..9, D12.")
        ) { DeviceRanges(fleet: $0) }
        let from: Timestamp? = input.text(.from) == nil ? nil : input.day(.from)
        if devices != nil, action.attested || programme.attested { input.require(.from) }
        action.country = try await country(for: programme, devices, &input)
        let declaration: ProtoDeclare = input.declaration()
        if !programme.attested { try await requireAnswers(declaration, &input) }
        try input.invalid.check()
        try await declareIfNew(declaration)
        let pool: V1.Project = try await pool(
            for: action, isAttested: action.attested || programme.attested)
        var news: [Phrase] = [
            Phrase(
                "The facility {name} has the pool {pool}.",
                ["name": PhraseValue.user(action.facility), "pool": "\(pool.id)"])
        ]
        // The ledger takes no tie from second 0.
        if let devices {
            news.append(try await tie(devices, to: pool.id, from: from ?? Timestamp(1)))
        }
        return (pool, Phrase(sentences: news))
    }

    private func country(
        for programme: V1.Programme, _ devices: DeviceRanges?, _ input: inout RequestReader
    ) async throws -> String {
        var country: CountryCode? = input.optional(.country, Phrase("Choose a country.")) {
            Country.named($0)?.code
        }
        if let first = devices?.runs.first.map({ DeviceID($0.lowerBound) }) {
            let device: V1.Device? = try await client.find(.device(first))
            if device?.owner != account {
                throw InvalidRequest([
                    .devices: Phrase(
                        "These devices are not yours: {devices}.", ["devices": "\(first)"])
                ])
            }
            // Checked before anything is signed, since a facility's code keeps its country for
            // good.
            if let own = device?.country,
                [country, programme.country].contains(where: { $0 != nil && $0 != own })
            {
                throw InvalidRequest([
                    .devices: Phrase(
                        "{device} is in {country}. Each country needs a facility of its own.",
                        ["device": "\(first)", "country": own.phraseValue])
                ])
            }
            if country == nil, programme.country == nil { country = device?.country }
        }
        if country == nil, programme.country == nil { input.require(.country) }
        return country?.description ?? ""
    }

    private func requireAnswers(_ new: ProtoDeclare, _ input: inout RequestReader) async throws {
        let old: ProtoDeclarationValue = try await client.get(.account(account)).declared
        let answers: [RequestField: [ProtoAnswer]] = [
            .ownAttributes: [new.ownAttributes, old.ownAttributes],
            .notTraded: [new.notTraded, old.notTraded],
        ]
        for (field, given) in answers where given.first(where: { $0 != .unspecified }) != .yes {
            input.invalid.problems[field] = Phrase(
                "A facility needs the answer yes: “{statement}”.",
                ["statement": field.texts?.label ?? Phrase(verbatim: "")])
        }
    }

    private func pool(for action: ProtoOpenProject, isAttested: Bool) async throws -> V1.Project {
        // A successor reopens a facility that others have had, so an earlier own pool is not it.
        let owner: AccountID? = action.successor == 0 ? account : nil
        let known: V1.Project? = try await client.all(
            .projects(owner: owner, facilityHash: PoolRecord.hash(ofFacility: action.facility))
        ).last {
            $0.programme == action.programme && $0.kind == (isAttested ? .attested : .default)
                && ["", "\($0.country)"].contains(action.country)
                && ["", $0.region].contains(action.region)
        }
        if let known, known.owner == account { return known }
        guard
            let created = try await signer.submit(.openProject(action), channel: channel).events
                .first(V1.ProjectCreated.self)
        else {
            throw ClientFailure.failed(Phrase("The node's response is incomplete."))
        }
        return try await client.get(.project(created.project))
    }

    private func tie(_ devices: DeviceRanges, to pool: PoolID, from: Timestamp) async throws
        -> Phrase
    {
        var refused: [DeviceID] = []
        var firstReason: FailureReason?
        try await signer.forManyTransactions().assign(
            [(pool, Array(devices.devices))], from: from, channel: channel
        ) { device, result in
            guard case .refused(let reason) = result else { return }
            refused.append(device)
            if firstReason == nil { firstReason = reason }
        }
        let done = Phrase(
            "{count} device feeds {pool}.", plural: "{count} devices feed {pool}.",
            count: devices.count - UInt64(refused.count), ["pool": "\(pool)"])
        guard let firstReason else {
            return Phrase(sentences: [
                done, Phrase("Certificates that are already issued stay in their pool."),
            ])
        }
        let rest = Phrase("Refused: {devices}.", ["devices": DeviceRanges(refused).text])
        throw InvalidRequest([.devices: Phrase(sentences: [done, rest, firstReason.phrase])])
    }
}
