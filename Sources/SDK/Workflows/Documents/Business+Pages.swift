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

extension Business {
    /// A change keeps the fields that are not sent.
    func publish(_ text: @escaping RequestText, _ files: [DocumentFile]) async throws -> Outcome {
        var old: OpenedDocument?
        if text(.page)?.isEmpty == false {
            var reader: RequestReader = RequestReader(text)
            old = try await document(reader.subject(.page))
            guard old?.header.kind == .page, old?.header.author == account else {
                throw UnreadableDocument(.forbidden)
            }
        }
        var kept: [RequestField: String] =
            old.flatMap { ProjectPresentation($0.fields) }?.texts ?? [:]
        // The devices of a client that has left must not keep the page from being changed.
        if let old, let listed = try await devicesOfPage(old.header.number), listed.count > 0 {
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
        _ = try await input.invalid.attempt(.devices) { try await requireSellable(page.devices) }
        let removed: [Int]? = input.optional(.removePhotos, Phrase("Enter a whole number.")) {
            text in
            let positions: [Int] = text.split { ",; ".contains($0) }.map { Int($0) ?? 0 }
            return positions.allSatisfy { $0 > 0 && $0 <= old?.files.count ?? 0 } ? positions : nil
        }
        let photos: [DocumentFile]? = try await input.invalid.attempt(.files) {
            try await self.photos(of: old, without: removed ?? [], adding: files)
        }
        try input.invalid.check()
        let entry: LogIndex = try await submit(
            upload(.page, page.fields, files: photos ?? [], replacing: old?.header.number))
        try await declareIfNew(declaration)
        let price: Phrase? = page.price.map {
            Phrase("The price is {price} per MWh.", ["price": Money($0, page.currency)])
        }
        return Outcome(
            number: old?.header.number ?? entry,
            message: Phrase(
                sentences: [Phrase("The page is published."), price].compactMap(\.self)))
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
                photos.append(
                    DocumentFile(
                        name: file.name, bytes: try await documents.file(file, of: old.header)))
            }
        }
        for file in new { photos.append(try await preparePhoto(file)) }
        return photos
    }

    func requireOwn(_ devices: DeviceRanges) async throws {
        let own: DeviceRanges? = try await client.survey.byOwner(devices)[account]
        let others: DeviceRanges = devices.filter { own?.contains($0) != true }
        guard others.count > 0 else { return }
        throw ClientFailure.refused(
            Phrase("These devices are not yours: {devices}.", ["devices": others.text]))
    }
}
