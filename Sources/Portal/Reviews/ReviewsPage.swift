import Client
import HTTPTypes
import Ledger
import Markup
import Primitives
import Wire

/// Readings that are more than the sun explains: a reviewer lets them pass or not, and their owner
/// takes wrong ones back.
struct ReviewsPage: VisitorPage {
    /// Rows of a list whose readings are looked up, each by a request of its own.
    private static let describedRows = 20
    /// Readings of one entry that are looked at.
    private static let readLimit = 400

    let routes: PortalRoutes
    let visitor: Visitor

    /// What waits for the visitor.
    func news() async throws -> [HTML] {
        var news: [HTML] = []
        if visitor.isReviewer {
            let waiting = try await routes.client.all("/v1/reviews?status=held", limit: 1)
            if !waiting.isEmpty {
                news.append("<a href=\"/my/reviews\">Readings are awaiting your review</a>.")
            }
        }
        let own = try await own("&status=held")
        if !own.isEmpty {
            news.append(
                """
                <a href="/my/reviews">Some of your readings</a> exceed the expected generation:
                they are reviewed before they become certificates.
                """)
        }
        for item in try await self.own("&status=released") where item["mintedByEntry"] == .null {
            let link = HTML.link("/my/reviews/\(item.text("entry"))", "Readings were released")
            news.append("\(link): their certificates can be made now.")
        }
        if let item = try await rejected() {
            let link = HTML.link("/my/reviews/\(item.text("entry"))", "Readings were rejected")
            news.append("\(link): send corrected ones for that whole month.")
        }
        return news
    }

    /// The latest that a reviewer has freed, unless the account has sent readings since.
    private func rejected() async throws -> CanonicalJSON? {
        func latest(_ action: String) async throws -> UInt64 {
            let path = "/v1/transactions?account=\(visitor.account)&action=\(action)"
            return try await routes.client.all(path, limit: 1).first?.number("entry") ?? 0
        }
        guard let item = try await own("&status=freed").first,
            item.text("reviewer") != "\(visitor.account)"
        else { return nil }
        return try await latest("submitReads") < latest("reviewEvidence") ? item : nil
    }

    private func own(_ filter: String = "") async throws -> [CanonicalJSON] {
        try await routes.client.all("/v1/reviews?account=\(visitor.account)\(filter)", limit: 50)
    }

    func page() async throws -> PortalAnswer {
        var body = HTML.empty
        if visitor.isReviewer {
            let waiting = try await routes.client.all("/v1/reviews?status=held", limit: 200)
            body += HTML.section(
                "For you to review",
                waiting.isEmpty
                    ? "<p>Nothing is pending.</p>\n" : try await list("Newest first", waiting))
        }
        let own = try await own()
        if !own.isEmpty {
            body += HTML.section("Your own readings", try await list("Newest first", own))
        }
        return .page(
            title: "Reviews", place: "/my/reviews",
            body: """
                <p>Readings that are far above what a device of their size and place is expected
                to generate are held here. They become certificates when somebody independent has \
                reviewed them.</p>
                \(body)
                """)
    }

    private func list(_ caption: HTML, _ items: [CanonicalJSON]) async throws -> HTML {
        var names: [String: String] = [:]
        for account in Set(items.map { $0.text("account") }) {
            names[account] = try await routes.client.name(of: account)
        }
        var rows: [[HTML]] = []
        for item in items {
            let entry = item.text("entry")
            let (devices, energy) =
                rows.count < ReviewsPage.describedRows ? try await content(item) : (.empty, .empty)
            rows.append([
                HTML.link("/my/reviews/\(entry)", "#\(entry)"), HTML(item.day("submitted")),
                HTML(user: names[item.text("account")] ?? ""), devices,
                HTML(item.text("readsCount")), energy, ReviewsPage.word(item.text("status")),
            ])
        }
        return HTML.table(
            caption,
            [
                .text("Entry"), .text("Sent"), .text("By"), .text("Device"), .number("Readings"),
                .number("kWh"), .text("Review"),
            ], rows)
    }

    /// Whose readings they are, and their kWh; nothing unless all of them can be had.
    private func content(_ item: CanonicalJSON) async throws -> (devices: HTML, energy: HTML) {
        guard let count = item.number("readsCount"), count <= ReviewsPage.readLimit else {
            return (.empty, .empty)
        }
        let reads = try await routes.client.all(
            "/v1/entries/\(item.text("entry"))/reads", limit: ReviewsPage.readLimit)
        guard reads.count == count, let first = reads.first else { return (.empty, .empty) }
        let devices = UInt64(Set(reads.map { $0.text("device") }).count)
        let energy: UInt64 = reads.reduce(0) { $0 &+ $1.wattHours }
        return (
            devices == 1 ? HTML(first.text("device")) : "\(grouped: devices) devices",
            "\(decimal: energy.thousandth)"
        )
    }

    private static func word(_ status: String) -> HTML {
        ["held": "waits", "released": "released", "freed": "taken back"][status] ?? HTML(status)
    }

    // MARK: One of them

    func page(of id: String, notice: HTML = .empty) async throws -> PortalAnswer {
        guard let entry = UInt64(decimal: id),
            let item = try await routes.client.jsonIfPresent("/v1/reviews/\(entry)")
        else {
            return .problem("No such review", "<p>It is not on the ledger.</p>", .notFound)
        }
        let reads = try await routes.client.all(
            "/v1/entries/\(entry)/reads", limit: ReviewsPage.readLimit)
        let account = item.text("account")
        let name = try await routes.client.name(of: account)
        let rows = reads.prefix(31).map { read -> [HTML] in
            [
                HTML(String(read.text("start").prefix(16)).replacing("T", with: " ")),
                HTML(String(read.text("end").prefix(16)).replacing("T", with: " ")),
                "\(decimal: read.wattHours.thousandth)",
            ]
        }
        var charts = HTML.empty
        for device in Set(reads.map { $0.text("device") }).sorted() {
            charts += try await chart(device, of: reads)
        }
        return .page(
            title: "Readings of \(account)", heading: "Readings of \(user: name)",
            place: "/my/reviews",
            body: """
                \(notice)<section><p class="lead">\(ReviewsPage.state(item))</p>
                \(charts)\(try await buttons(entry, item))\(HTML.table(
                    "\(count: UInt64(reads.count), "reading", "readings")",
                    [.text("From"), .text("To"), .number("kWh")], Array(rows)))\
                </section>

                """)
    }

    private static func state(_ item: CanonicalJSON) -> HTML {
        switch item.text("status") {
        case "held": "They are on hold: no certificates have been issued for them yet."
        case "released" where item["mintedByEntry"] == .null:
            "They were released. Their owner can make the certificates now."
        case "released": "They were released and have become certificates."
        default:
            """
            They were taken back: corrected readings for that period can be sent. If days of that \
            month that already have certificates were wrong too, send the whole month and choose \
            “take them back”; otherwise they keep the month too high, and the corrected readings \
            are held again.
            """
        }
    }

    /// The days of the first month that the readings are of, marked where they are; and what was
    /// expected.
    private func chart(_ device: String, of reads: [CanonicalJSON]) async throws -> HTML {
        let own = reads.filter { $0.text("device") == device }
        let times = own.compactMap { read -> Range<Timestamp>? in
            guard let start = Moment(argument: read.text("start"))?.timestamp,
                let end = Moment(argument: read.text("end"))?.timestamp, start < end
            else { return nil }
            return start..<end
        }
        guard let first = times.first.map({ CivilMonth($0.lowerBound) }) else { return .empty }
        let month = String("\(first.start)".prefix(7))
        let months = try await routes.client.all("/v1/devices/\(device)/months", limit: 60)
        guard let found = months.first(where: { $0.text("month") == month }) else { return .empty }
        let days = (found["dayWattHours"]?.array ?? []).map { $0.unsigned ?? 0 }
        let band = ["expectedFromWattHours", "expectedToWattHours"].map {
            (found.number($0) ?? 0) / UInt64(first.dayCount)
        }
        let most = max(1, (days + band).max() ?? 1)
        var bars: HTML = """
            <rect class="expected" x="0" y="\(104 - band[1] * 100 / most)" width="620" \
            height="\((band[1] - min(band[0], band[1])) * 100 / most)"/>
            """
        for (index, energy) in days.enumerated() where energy > 0 {
            let height = max(1, energy * 100 / most)
            let day = Timestamp(first.start.rawValue + UInt64(index) * Timestamp.secondsPerDay)
            let next = Timestamp(day.rawValue + Timestamp.secondsPerDay)
            let waits = times.contains { $0.overlaps(day..<next) }
            let style: HTML = waits ? "redeemed" : "bar"
            bars += """
                <rect class="\(style)" x="\(index * 20)" y="\(104 - height)" width="16" \
                height="\(height)"/>
                """
        }
        // What a month is expected to give, for as many days as have energy.
        let known = UInt64(days.count { $0 > 0 })
        func kilowattHours(_ field: String) -> HTML {
            let month = found.number(field) ?? 0
            return "\(grouped: month * known / UInt64(max(1, days.count)) / WattHours.perDREC)"
        }
        return """
            <figure><svg class="area" viewBox="0 0 620 106" role="img" aria-label="Days of \
            \(month)">\(bars)</svg>
            <figcaption><a href="/devices/\(device)">\(device)</a> generated \
            \(grouped: found.wattHours / WattHours.perDREC) kWh on \
            \(count: known, "day", "days") of \(month). By its size, location and history it is \
            expected to generate about \(kilowattHours("expectedFromWattHours")) to \
            \(kilowattHours("expectedToWattHours")) kWh in that time. The band shows that for a \
            day; days under review have another colour.\
            </figcaption></figure>

            """
    }

    private func buttons(_ entry: UInt64, _ item: CanonicalJSON) async throws -> HTML {
        let isOwn = item.text("account") == "\(visitor.account)"
        func form(_ verdict: String, _ text: HTML) -> HTML {
            HTML.button(
                text, "/my/reviews/\(entry)", ["do": verdict],
                isMain: verdict == "release" || isOwn)
        }
        guard item.text("status") == "held" else {
            let waits = item.text("status") == "released" && item["mintedByEntry"] == .null
            return waits && isOwn && visitor.roles.contains(.metering)
                ? form("mint", "Make certificates") : .empty
        }
        if isOwn, visitor.roles.contains(.metering) {
            return """
                <p>Are they wrong? Take them back, and send the right ones.</p>
                \(form("free", "Take them back"))
                """
        }
        guard visitor.isReviewer else { return .empty }
        let owner = try await routes.client.json("/v1/accounts/\(item.text("account"))")
        let related = owner.texts("delegates") + [owner.text("sponsor")]
        guard !related.contains("\(visitor.account)") else {
            return "<p>You sponsor this account or act for it, so another reviewer decides.</p>\n"
        }
        return """
            <p>Ask the owner, or look at the meter. Your decision is recorded publicly on the \
            ledger.</p>
            \(form("release", "They are right"))\(form("free", "They are wrong"))
            """
    }

    func judge(_ id: String, _ values: FormValues) async throws -> PortalAnswer {
        guard let entry = UInt64(decimal: id) else { return .redirect("/my/reviews") }
        let verdict: ProtoVerdict = values["do"] == "release" ? .release : .free
        do {
            let review = try await ReadReview(LogIndex(entry), routes.client)
            _ =
                try await values["do"] == "mint"
                ? review.mint(signer, channel: .web) : review.submit(verdict, signer, channel: .web)
        } catch ClientFailure.refused(let reason) {
            return try await page(of: id, notice: PortalPage.refusal(reason.localized))
        }
        return try await page(of: id, notice: .done("It is on the ledger."))
    }
}
