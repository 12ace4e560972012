package import Client
import Foundation
import Ledger
import LedgerSchema
import Localization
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

extension Business {
    /// Adds an owner's declaration, unless the ledger has its answers.
    func declareIfNew(_ action: ProtoDeclare, in plan: Plan) async throws {
        guard action != ProtoDeclare() else { return }
        let old: ProtoDeclarationValue = try await client.get(.account(account)).declared
        let code: String = old.tradeAccount.isEmpty ? ProtoDeclare.noTradeAccount : old.tradeAccount
        let isNew: Bool =
            ![.unspecified, old.ownAttributes].contains(action.ownAttributes)
            || ![.unspecified, old.notTraded].contains(action.notTraded)
            || ![.unspecified, old.creditAddsUp].contains(action.creditAddsUp)
            || !["", code].contains(action.tradeAccount)
        if isNew { plan.add(.declare(action)) }
    }
}

/// An owner's declaration, its facilities, and its steps at their registry.
package struct FacilitySteps: Planner {
    package let business: Business
    package let plan: Plan

    package init(business: Business, plan: Plan) {
        self.business = business
        self.plan = plan
    }

    func declare(_ input: inout RequestReader) async throws -> Summary {
        let action: ProtoDeclare = input.declaration()
        if action == ProtoDeclare(), input.invalid.problems.isEmpty {
            input.require(.ownAttributes)
        }
        try input.invalid.check()
        try await business.declareIfNew(action, in: plan)
        return .recorded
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

    /// Plans only what is missing, so it also adds devices to a facility. Its result is the entry
    /// that opened the pool.
    ///
    /// - Parameter start: has the fields that only the command offers.
    package func open(_ start: ProtoOpenProject, _ text: @escaping RequestText)
        async throws -> Summary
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
        if isFirstRound { try await business.declareIfNew(declaration, in: plan) }
        let known: V1.Project? = try await pool(
            for: action, isAttested: action.attested || programme.attested)
        plan.result = known.map { .entry($0.entry) } ?? .step(plan.add(.openProject(action)))
        // The ledger takes no tie from second 0.
        if let devices { try await tie(devices, to: known?.id, from: from ?? Timestamp(1)) }
        return Summary { [name = action.facility] receipts in
            let pool: PoolID? =
                known?.id ?? receipts.last?.events.first(V1.ProjectCreated.self)?.project
            return Self.news(of: name, pool?.description ?? "", feeding: devices)
        }
    }

    private static func news(of name: String, _ pool: String, feeding devices: DeviceRanges?)
        -> Phrase
    {
        let opened = Phrase(
            "The facility {name} has the pool {pool}.",
            ["name": PhraseValue.user(name), "pool": pool])
        guard let devices else { return opened }
        let tied = Phrase(
            "{count} device feeds {pool}.", plural: "{count} devices feed {pool}.",
            count: devices.count, ["pool": pool])
        return Phrase(sentences: [
            opened, tied, Phrase("Certificates that are already issued stay in their pool."),
        ])
    }

    private func country(
        for programme: V1.Programme, _ devices: DeviceRanges?, _ input: inout RequestReader
    ) async throws -> String {
        var country: CountryCode? = input.optional(.country, Phrase("Choose a country.")) {
            Country.named($0)?.code
        }
        // The last device ends a range of millions before any of them is listed.
        let ends: [UInt64?] = [devices?.runs.first?.lowerBound, devices?.runs.last?.upperBound]
        for id in ends.compactMap(\.self).map({ DeviceID($0) }) {
            let device: V1.Device? = try await client.find(.device(id))
            if device?.owner != account {
                throw InvalidRequest([
                    .devices: Phrase(
                        "These devices are not yours: {devices}.", ["devices": "\(id)"])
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
                        ["device": "\(id)", "country": own.phraseValue])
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

    private func pool(for action: ProtoOpenProject, isAttested: Bool) async throws -> V1.Project? {
        let created: [V1.ProjectCreated] = plan.earlier.flatMap {
            $0.events.all(V1.ProjectCreated.self)
        }
        if let own = created.first { return try await client.get(.project(own.project)) }
        // A successor reopens a facility that others have had, so an earlier own pool is not it.
        let owner: AccountID? = action.successor == 0 ? account : nil
        let known: V1.Project? = try await client.all(
            .projects(owner: owner, facilityHash: PoolRecord.hash(ofFacility: action.facility))
        ).last {
            $0.programme == action.programme && $0.kind == (isAttested ? .attested : .default)
                && ["", "\($0.country)"].contains(action.country)
                && ["", $0.region].contains(action.region)
        }
        return known?.owner == account ? known : nil
    }

    /// - Parameter pool: nil if this round opens it, so that the devices follow in the next.
    private func tie(_ devices: DeviceRanges, to pool: PoolID?, from: Timestamp) async throws {
        guard let pool else {
            _ = try await plan.tried()
            plan.isLast = false
            return try await InvalidRequest.checking(.devices) {
                try await plan.tryAssigning(devices, from: from)
            }
        }
        try await InvalidRequest.checking(.devices) {
            try await plan.assign(devices, to: pool, from: from)
        }
    }
}
