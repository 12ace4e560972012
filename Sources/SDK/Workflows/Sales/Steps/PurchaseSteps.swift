package import Client
import Ledger
import LedgerSchema
import Localization
import Primitives
import Wire

/// Plans a buyer's requests. A request for future energy comes with its reservation.
package struct PurchaseSteps: Planner {
    /// The buyer's own words in a request.
    package typealias Details = (billing: String, note: String, order: String)

    package let business: Business
    package let plan: Plan

    package init(business: Business, plan: Plan) {
        self.business = business
        self.plan = plan
    }

    private var sales: Sales { business.sales }

    func request(_ input: inout RequestReader) async throws -> Summary {
        let details: Details = (
            billing: input.words(.billing, isRequired: true), note: input.words(.note),
            order: input.words(.orderNumber, limit: Sales.numberLength)
        )
        let declaration: ProtoDeclare = input.declaration()
        var purchases: [Purchase] = [try await sales.purchase(&input)]
        if purchases[0].period == nil {
            let found: Allocation = try await sales.allocate(
                purchases[0].terms, of: purchases[0].seller)
            if let obstacle = found.obstacle { throw InvalidRequest([.kilowattHours: obstacle]) }
            purchases[0].terms = found.terms
        } else if purchases[0].terms.hasIRECs {
            purchases = try await sales.split(purchases[0])
        }
        try await business.declareIfNew(declaration, in: plan)
        let repeated: [LogIndex?] = try await unanswered(purchases, order: details.order)
        var requests: [Plan.Result] = []
        for (purchase, sent) in zip(purchases, repeated) {
            if let sent {
                requests.append(.entry(sent))
            } else {
                requests.append(.step(try await add(purchase, details)))
            }
        }
        plan.result = requests[0]
        return summary(of: purchases, requests, isNew: repeated.contains(nil))
    }

    /// - Returns: the step of the request.
    @discardableResult
    package func add(_ purchase: Purchase, _ details: Details) async throws -> Plan.Step {
        var terms: SaleTerms = purchase.terms
        var references: [String: Plan.Step] = [:]
        if purchase.period != nil {
            let wanted: ReservationPreview = try await sales.reservation(for: purchase)
            terms.reservation = try await reservationWithoutRequest(like: wanted.terms)
            if terms.reservation == nil {
                references[SaleTerms.reservationField] = plan.add(wanted.action)
            }
        }
        var request: SaleDocument = .init(terms)
        request.billing = details.billing
        request.note = details.note
        request.order = details.order
        return try plan.add(
            DocumentDraft(
                .request, request.fields, readers: [purchase.seller], references: references))
    }

    /// Rules 10 can leave a reservation without its request. It is then newer than all requests.
    private func reservationWithoutRequest(like wanted: ProtoReserve) async throws -> LogIndex? {
        guard let latest = try await client.first(.reservations(buyer: account)),
            latest.isUnanswered(withTermsOf: wanted)
        else { return nil }
        let request: V1.DocumentHeader? = try await client.first(
            .documents(author: account, kind: .request))
        guard request.map({ $0.number < latest.entry }) ?? true else { return nil }
        plan.require(unchanged: .documents(of: account))
        plan.require(unchanged: .reservation(latest.entry))
        return latest.entry
    }

    /// An order of I-RECs that is still unanswered is not sent again.
    ///
    /// - Returns: for each purchase, the sale that it would repeat.
    private func unanswered(_ purchases: [Purchase], order: String) async throws -> [LogIndex?] {
        guard purchases[0].terms.hasIRECs else { return purchases.map { _ in nil } }
        plan.require(unchanged: .documents(of: account))
        let open: [Deal] = try await business.threads(of: .request, after: nil).threads.compactMap {
            Deal($0, at: now)
        }.filter {
            $0.buyer == account && $0.stage == .requested && $0.request.sale.order ?? "" == order
        }
        var found: [LogIndex?] = []
        for purchase in purchases {
            var reservations: [LogIndex?] = [nil]
            if purchase.period != nil {
                let wanted: ProtoReserve = try await sales.reservation(for: purchase).terms
                reservations = try await client.page(.reservations(buyer: account)).items.filter {
                    $0.isUnanswered(withTermsOf: wanted)
                }.map(\.entry)
            }
            let same: Deal? = open.first {
                $0.seller == purchase.seller && $0.terms?.lines == purchase.terms.lines
                    && $0.terms?.currency == purchase.terms.currency
                    && reservations.contains($0.terms?.reservation)
            }
            found.append(same?.thread.number)
        }
        return found
    }

    private func summary(of purchases: [Purchase], _ requests: [Plan.Result], isNew: Bool)
        -> Summary
    {
        Summary { receipts in
            let again = Phrase(
                "You have already sent this request. For a second one, give another order number.")
            var news: [Phrase] = [isNew ? Phrase("The request is sent.") : again]
            news += purchases.map(\.terms.sentence)
            let numbers: [PhraseValue] = requests.map {
                switch $0 {
                case .entry(let entry): .text(entry.urlText)
                case .step(let step):
                    .text(receipts[plan.earlier.count + step.position].index.urlText)
                }
            }
            if numbers.count > 1 {
                news.append(
                    Phrase(
                        "Each facility and year has a sale of its own: {numbers}.",
                        ["numbers": PhraseValue.list(numbers)]))
            }
            if purchases[0].period != nil, purchases[0].terms.hasIRECs {
                news.append(Phrase("Request each MWh’s I-REC within 30 days after its month."))
            }
            return Phrase(sentences: news)
        }
    }
}

extension V1.Reservation {
    fileprivate func isUnanswered(withTermsOf wanted: ProtoReserve) -> Bool {
        ProtoReservationValue(self).given == 0 && devices == wanted.devices
            && start.rawValue == wanted.start && end.rawValue == wanted.end
            && targetKilowattHours == wanted.target
    }
}
