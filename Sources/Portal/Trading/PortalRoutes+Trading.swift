import Hummingbird

/// Certificates, orders, the market, registries and reservations.
extension PortalRoutes {
    func addTrading(to router: Router<some RequestContext>) {
        addCertificates(to: router)
        addMarket(to: router)
        addRegistry(to: router)
        addReservations(to: router)
    }

    private func addCertificates(to router: Router<some RequestContext>) {
        get("/my/certificates", router) { try await CertificatesPage($0).page($0.form) }
        get("/my/certificates/review", router) { try await CertificatesPage($0).review($0.values) }
        post("/my/certificates/sign", router) { try await CertificatesPage($0).sign($0.values) }
        get("/my/orders", router) { try await OrdersPage($0).page($0.form) }
        get("/my/orders/review", router) { try await OrdersPage($0).review($0.values) }
        post("/my/orders", router) { try await OrdersPage($0).change($0.values) }
        get("/my/statements", router) { try await StatementsPage($0).page($0.form) }
        get("/my/statements/sheet", router) { try await StatementsPage($0).sheet($0.values) }
        get("/my/receipts/{id}", router) {
            try await ReceiptPages($0).receipt($0.id, wasRepeated: $0.values["before"] == "yes")
        }
        get("/my/sent/{id}", router) { try await ReceiptPages($0).sent($0.id) }
    }

    private func addMarket(to router: Router<some RequestContext>) {
        get("/my/market", router) { try await MarketPage($0).page($0.form) }
        post("/my/market", router) { try await MarketPage($0).change($0.values) }
        get("/my/market/{id}", router) { try await OfferPage($0).page($0.id, $0.form) }
        post("/my/market/{id}", router) { try await OfferPage($0).change($0.id, $0.values) }
    }

    private func addRegistry(to router: Router<some RequestContext>) {
        get("/my/official", router) { try await RegistryCertificatesPage($0).page($0.form) }
        post("/my/official", router) { try await RegistryCertificatesPage($0).request($0.values) }
        get("/my/registry", router) { try await RegistrarPage($0).page($0.form) }
        get("/my/registry/{id}", router) { try await RegistrarPage($0).page(of: $0.id) }
        router.post("/my/registry/{id}") { request, context in
            try await answer(request) { visitor in
                guard let visitor else { return PortalRoutes.toLogin(request) }
                let id = context.parameters.get("id") ?? ""
                let answer = try await RegistrarPage(self, visitor).receive(id, request)
                return leading(answer, at: request.uri.path, visitor)
            }
        }
    }

    private func addReservations(to router: Router<some RequestContext>) {
        get("/my/reservations", router) { try await ReservationsPage($0).page($0.form) }
        get("/my/reservations/review", router) { try await ReservationsPage($0).review($0.values) }
        post("/my/reservations", router) { try await ReservationsPage($0).reserve($0.values) }
        get("/my/reservations/{id}", router) { try await ReservationPage($0).page($0.id, $0.form) }
        post("/my/reservations/{id}", router) {
            try await ReservationPage($0).change($0.id, $0.values)
        }
    }
}

extension Visit {
    var form: FormState {
        FormState(values: values, notice: routes.answers.takeNotice(values, for: visitor))
    }
}
