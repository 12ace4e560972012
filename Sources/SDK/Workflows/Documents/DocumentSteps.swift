import Client
import Ledger
package import LedgerSchema
import Localization
import Primitives
import Wire

extension ProjectPresentation {
    /// The page as its form shows it.
    package var texts: [RequestField: String] {
        [
            .name: name, .story: story, .place: region, .goals: fields["goals"] ?? "",
            .peopleServed: peopleServed > 0 ? "\(peopleServed)" : "", .devices: devices.text,
            .spot: sellsSpot ? "yes" : "no", .forward: sellsForward ? "yes" : "no",
            .minimumOrder: minimumKilowattHours > 0 ? "\(minimumKilowattHours)" : "",
            .currency: currency.code,
            .irecPrice: irecPrice.map { LocalNumber.text(decimal: Money($0, currency).decimal) }
                ?? "",
            .price: price.map { LocalNumber.text(decimal: Money($0, currency).decimal) } ?? "",
        ]
    }

    fileprivate init(_ input: inout RequestReader) {
        self.init()
        input.require(.devices)
        name = input.words(.name, limit: Self.nameLength, isRequired: true)
        story = input.words(.story, limit: Self.storyLength)
        region = input.words(.place, limit: Self.nameLength)
        peopleServed = input.decimal(.peopleServed, in: 0...Self.numberLimit) ?? 0
        goals =
            input.optional(.goals, Phrase("Enter numbers from 1 to 17.")) {
                try? DevelopmentGoal.set($0)
            } ?? []
        devices = input.devices() ?? devices
        if let more = input.devices(.addDevices) {
            devices = devices.union(more)
            if devices.count > Self.deviceLimit {
                input.invalid.problems[.addDevices] = Phrase(
                    "The limit is {limit}.", ["limit": Self.deviceLimit])
            }
        }
        (sellsSpot, sellsForward) = (input.flag(.spot) ?? true, input.flag(.forward) ?? false)
        minimumKilowattHours = input.decimal(.minimumOrder, in: 0...Self.numberLimit) ?? 0
        if input.text(.price) != nil || input.text(.irecPrice) != nil { input.require(.currency) }
        currency = input.currency() ?? .dollar
        price = input.price(in: currency)
        irecPrice = input.price(.irecPrice, in: currency)
    }
}

/// Plans the changes of project pages, and the withdrawal of documents.
struct DocumentSteps: Planner {
    private static let readAttempts: Int = 60

    let business: Business
    let plan: Plan

    /// Nodes erase a page's former version, so its contents can vanish while they are read.
    func publish(_ text: @escaping RequestText, _ files: [DocumentFile]) async throws -> Summary {
        guard text(.page)?.isEmpty == false else {
            return try await publish(text, files, over: nil)
        }
        var reader: RequestReader = RequestReader(text)
        let number: LogIndex = try reader.subject(.page)
        var version: LogIndex = try await business.header(number).entry
        for _ in 1..<Self.readAttempts {
            do {
                return try await publish(text, files, over: business.document(number))
            } catch {
                let latest: LogIndex = try await business.header(number).entry
                guard latest != version else { throw error }
                version = latest
            }
        }
        throw UnreadableDocument(.unavailable)
    }

    /// A change keeps the fields that are not sent.
    private func publish(
        _ text: @escaping RequestText, _ files: [DocumentFile], over old: OpenedDocument?
    ) async throws -> Summary {
        if let old, old.header.kind != .page || old.header.author != account {
            throw UnreadableDocument(.forbidden)
        }
        var kept: [RequestField: String] =
            old.flatMap { ProjectPresentation($0.fields) }?.texts ?? [:]
        // The devices of a client that has left must not keep the page from being changed.
        if let old, let listed = try await business.devicesOfPage(old.header.number),
            listed.count > 0
        {
            kept[.devices] = listed.text
        }
        var input: RequestReader = RequestReader { [kept] in
            (text($0) ?? kept[$0]).flatMap { $0.isEmpty ? nil : $0 }
        }
        let page: ProjectPresentation = ProjectPresentation(&input)
        let declaration: ProtoDeclare = input.declaration()
        if input.flag(.consent) != true {
            input.invalid.problems[.consent] = Phrase(
                "Confirm that the people shown have agreed to publication.")
        }
        _ = try await input.invalid.attempt(.devices) {
            try await business.sales.requireSellable(page.devices)
        }
        let attached: [Digest] = old?.files.map(\.hash) ?? []
        let removed: [Int]? = input.optional(.removePhotos, Phrase("Enter a whole number.")) {
            // The editor names photos by their hashes. A colleague may have removed one already.
            let positions: [Int] = $0.split { ",; ".contains($0) }.compactMap { word in
                guard let hash = Digest(hex: String(word)) else { return Int(word) ?? 0 }
                return attached.firstIndex(of: hash).map { $0 + 1 }
            }
            return positions.allSatisfy { $0 > 0 && $0 <= attached.count } ? positions : nil
        }
        let photos: [DocumentFile]? = try await input.invalid.attempt(.files) {
            try await self.photos(of: old, without: removed ?? [], adding: files)
        }
        try input.invalid.check()
        try await business.declareIfNew(declaration, in: plan)
        try plan.add(
            DocumentDraft(
                .page, page.fields, files: (photos ?? []).map(\.attached),
                replaces: old?.header.number))
        if let old { plan.result = .entry(old.header.number) }
        let price: Phrase? = page.price.map {
            Phrase("The price is {price} per MWh.", ["price": Money($0, page.currency)])
        }
        return Summary(
            Phrase(sentences: [Phrase("The page is published."), price].compactMap(\.self)))
    }

    private func photos(of old: OpenedDocument?, without removed: [Int], adding new: [DocumentFile])
        async throws -> [DocumentFile]
    {
        guard (old?.files.count ?? 0) - Set(removed).count + new.count <= Document.photos.count
        else {
            throw ClientFailure.refused(Phrase("A page has at most 12 photos."))
        }
        var photos: [DocumentFile] = []
        if let old {
            for (index, file) in old.files.enumerated() where !removed.contains(index + 1) {
                let bytes: [UInt8] = try await business.documents.file(file, of: old.header)
                photos.append(DocumentFile(name: file.name, bytes: bytes))
            }
        }
        for file in new { photos.append(try await business.preparePhoto(file)) }
        return photos
    }

    func withdraw(_ input: inout RequestReader) async throws -> Summary {
        let header: V1.DocumentHeader = try await business.header(input.subject(.document))
        // The ledger protects only the request of an escrow, since it cannot read an acceptance.
        if header.kind == .request, let deal = try await business.sales.readableDeal(header.number),
            deal.stage == .agreed, deal.request.header.number == header.number
        {
            throw deal.wrongStage
        }
        return withdraw(header)
    }

    func withdraw(_ header: V1.DocumentHeader) -> Summary {
        plan.add(.withdrawal(of: header))
        plan.result = .entry(header.number)
        return Summary(
            header.kind.isBusinessRecord
                ? Phrase("It is withdrawn.") : Phrase("This document was erased."))
    }
}

extension AnyAction {
    static func withdrawal(of document: V1.DocumentHeader) -> AnyAction {
        var action: ProtoCommitDocument = .init()
        action.document = document.number.rawValue + 1
        action.kind = document.kind
        return .commitDocument(action)
    }
}

extension Business {
    func requireOwn(_ devices: DeviceRanges) async throws {
        let own: DeviceRanges? = try await client.survey.byOwner(devices)[account]
        let others: DeviceRanges = devices.filter { own?.contains($0) != true }
        guard others.count > 0 else { return }
        throw ClientFailure.refused(
            Phrase("These devices are not yours: {devices}.", ["devices": others.text]))
    }
}
