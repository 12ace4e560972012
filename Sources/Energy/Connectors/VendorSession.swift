import Foundation
package import Intake
package import Primitives

/// The requests of one account at a vendor. Methods throw ``VendorFailure``; cancellation and the
/// errors of `beforeRequest` pass through unchanged.
package struct VendorSession: Sendable {
    /// The results of the login. They may also have changed when a method throws.
    package private(set) var captured: [String: String]
    private let connector: Connector
    private let region: Connector.Region
    private let answers: [String: String]
    private let beforeRequest: @Sendable () async throws -> Void

    package init(
        _ connector: Connector, region: Connector.Region, answers: [String: String],
        captured: [String: String], beforeRequest: @escaping @Sendable () async throws -> Void
    ) {
        self.connector = connector
        self.region = region
        self.answers = connector.withDefaults(answers)
        self.captured = captured
        self.beforeRequest = beforeRequest
    }

    /// One page of sites. Pages count from 1.
    package mutating func sites(page: Int) async throws -> (sites: [VendorSite], isLast: Bool) {
        guard (1...SitesFormat.pageLimit).contains(page) else {
            throw VendorFailure.invalidResponse(code: "too many pages")
        }
        let body: VendorJSON = try await fetch(
            connector.sites.request, .sites, Placeholders(texts: ["page": String(page)]))
        return try connector.sites.read(body, page: page)
    }

    package mutating func sites() async throws -> [VendorSite] {
        var all: [VendorSite] = []
        var seen: Set<String> = []
        for number: Int in 1... {
            let page: (sites: [VendorSite], isLast: Bool) = try await sites(page: number)
            let new: [VendorSite] = page.sites.filter { seen.insert($0.id).inserted }
            guard page.sites.isEmpty || !new.isEmpty else {
                throw VendorFailure.invalidResponse(code: "repeated page")
            }
            all += new
            guard all.count <= SitesFormat.siteLimit else {
                throw VendorFailure.invalidResponse(code: "too many sites")
            }
            if page.isLast { break }
        }
        return all
    }

    /// Wh by site and day, for at most one window and ``Connector/sitesPerRequest`` sites.
    ///
    /// A site without data has an empty entry. A site that failed has **no entry**, which must not
    /// be taken for days without energy. If all sites fail, this throws.
    package mutating func energy(
        of sites: [String], in zone: Zone, on days: ClosedRange<LocalDay>, at now: Timestamp
    )
        async throws -> [String: [LocalDay: UInt64]]
    {
        guard sites.count <= connector.sitesPerRequest,
            connector.window(from: days.lowerBound).contains(days.upperBound)
        else {
            throw VendorFailure.invalidResponse(code: "request too large")
        }
        let format: EnergyFormat = connector.energy
        var values: Placeholders = Placeholders(
            sites: sites, zone: zone, days: days, isMonth: format.windowDays == nil)
        let today: LocalDay = LocalDay(now, in: zone)
        if days.contains(today), format.request.names.contains("end") {
            // Deye returns no rows at all if the end is in a month that has not begun.
            values.times["end"] = now
            // As dates, today's start and that end would be an empty range.
            if days.lowerBound == today, let length = format.windowDays, length > 1 {
                values.times["first"] = today.advanced(by: -1).start(in: zone)
            }
        }
        let body: VendorJSON = try await fetch(format.request, .energy, values)
        return try format.read(body, sites: sites, zone: zone, days: days, answers: answers)
    }

    private mutating func fetch(
        _ template: RequestTemplate, _ step: OutcomeFormat.Step, _ values: Placeholders,
        mayRepeat: Bool = true
    ) async throws -> VendorJSON {
        try validate()
        if let login: LoginFormat = connector.login,
            login.captures.contains(where: { captured[$0.name] == nil })
        {
            captured = [:]
            let (body, response): (VendorJSON, VendorResponse) = try await send(
                login.request, .login, Placeholders())
            captured = try login.read(body, header: response.header)
        }
        do {
            return try await send(template, step, values).body
        } catch let expired as OutcomeFormat.Expired {
            guard connector.login != nil else {
                throw VendorFailure.credentials(code: expired.code)
            }
            captured = [:]
            // The password was just accepted, so another program is probably using the account.
            guard mayRepeat else {
                throw VendorFailure.unavailable(code: expired.code, retryAfterSeconds: nil)
            }
            return try await fetch(template, step, values, mayRepeat: false)
        }
    }

    private func validate() throws {
        guard connector.regions.contains(region) else { throw VendorFailure.forbiddenAddress }
        for field: Connector.Field in connector.fields {
            guard let answer: String = answers[field.name] else {
                if field.isOptional { continue }
                throw VendorFailure.credentials(code: "missing \(field.name)")
            }
            guard !answer.hasControls, field.choices.isEmpty || field.choices.contains(answer)
            else { throw VendorFailure.credentials(code: "invalid \(field.name)") }
        }
    }

    private func send(_ template: RequestTemplate, _ step: OutcomeFormat.Step, _ own: Placeholders)
        async throws -> (body: VendorJSON, response: VendorResponse)
    {
        var values: Placeholders = own
        values.texts = captured.merging(answers) { $1 }.merging(own.texts) { $1 }
        var request: VendorRequest = try VendorRequest(template, of: connector, values: values)
        try await beforeRequest()
        // Signed only now, because pacing may take longer than a signature is valid.
        if connector.hasSolisSignature {
            request.signForSolis(
                keyID: answers["keyId"] ?? "", secret: answers["keySecret"] ?? "", at: .now)
        }
        let response: VendorResponse = try await request.send(
            to: region, network: connector.network)
        let secrets: [String] =
            connector.fields.filter(\.isSecret).compactMap { answers[$0.name] } + captured.values
        let body: VendorJSON = try connector.outcome.read(
            response.body, status: response.status, step: step,
            retryAfter: response.retryAfterSeconds(at: .now), secrets: secrets)
        return (body, response)
    }
}
