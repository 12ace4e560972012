package import Client
import FairShares
import Foundation
package import Ledger
import Localization
package import Primitives
import SwiftProtobuf
package import Wire
import Workflows

/// A new user's login, name and password.
package struct Credentials: Sendable {
    package let login: String
    package let name: String
    package let password: String

    package init(login: String, name: String, password: String) {
        self.login = login
        self.name = name
        self.password = password
    }
}

/// Applications, clients' first users, and recovery.
extension Authenticator {
    /// Prepares a user: the password encrypts a new box key, which encrypts the signing key.
    ///
    /// - Parameter sheet: the account's takeover key, where the user is to print it.
    func newcomer(
        _ credentials: Credentials, _ account: AccountID, _ key: SigningKey,
        sheet: SigningKey? = nil
    ) async throws -> (person: Newcomer, box: [UInt8]) {
        let cost = PasswordCost()
        guard let opener = try await hasher.key(of: credentials.password, cost) else {
            throw Refusal.busy
        }
        let box = Seal.random()
        let login = credentials.login
        let own = PersonKey(
            publicKey: key.publicKey, account: account,
            seed: Seal.encrypt(key.seed, box, at: PersonKey.place(key.publicKey)))
        let person = Newcomer(
            login: login, name: credentials.name, cost: cost,
            box: Seal.encrypt(box, opener, at: Person.place(login)), key: own,
            sheet: sheet.map { Seal.encrypt($0.seed, box, at: Authenticator.sheet(login)) },
            language: .current)
        return (person, box)
    }

    static func sheet(_ login: String) -> Seal.Place { Seal.Place(table: "sheet", id: login) }

    /// Stores an application, and returns the new session's cookie.
    package func apply(
        _ request: AccountRequest, papers: CompanyPapers, to sponsor: AccountID,
        as credentials: Credentials
    )
        async throws -> String
    {
        try context.spend(.applications)
        let key = try KeyFile.random()
        let takeover = try KeyFile.random()
        let (person, box) = try await newcomer(credentials, AccountID(0), key, sheet: takeover)
        var application = Application(
            id: 0, applicant: credentials.name, kind: request.kind, legalName: request.legalName,
            country: request.country.description, publicKey: key.publicKey, seed: [],
            takeoverKey: takeover.publicKey, made: context.clock.seconds, declined: nil,
            details: papers.fields)
        var action: ProtoRegisterAccount = application.registration
        action.allowsRecovery = papers.allowsRecovery && request.kind.mayBeIndividual
        application.request = try RequestFile(
            .registerAccount(action), signedBy: key, for: sponsor,
            network: try await client.network(), at: client.clock.now)
        guard
            let id = try await store.apply(
                person, application, files: papers.files, to: sponsor, at: context.clock.seconds)
        else {
            throw Refusal.loginTaken
        }
        return try await begin(id, box)
    }

    /// Registers the account that was asked for.
    ///
    /// - Parameter signer: an admin key of the sponsor.
    package func register(_ application: Application, by signer: Signer) async throws -> AccountID {
        let key: PublicKey = application.publicKey
        let request: OperationRequest = context.outbox.request(
            "admit", key: "admission \(key)", roles: .admin, from: signer.account)
        _ = try await signer.run(request, channel: .web) { plan in
            guard try await account(of: key) == nil else { return }
            try await admit(application, by: signer, in: plan)
        }
        return try await client.get(.key(key)).account
    }

    private func admit(_ application: Application, by signer: Signer, in plan: Plan) async throws {
        if let request = application.request, let action = request.registration {
            guard request.expiry > context.clock.now else {
                throw ClientFailure.refused(
                    Phrase("The application has expired. It is renewed when the applicant logs in.")
                )
            }
            plan.add(.registerAccount(action))
            return
        }
        // Without the applicant's consent in the action, the first key signs too.
        let place = Application.place(application.publicKey)
        guard let key = try await context.keys.open(application.seed, at: place) else {
            throw Refusal.codeUnknown
        }
        plan.add(.registerAccount(application.registration), by: signer.joined(by: key))
    }

    /// Nil if the ledger does not know the key.
    private func account(of key: PublicKey) async throws -> AccountID? {
        try await client.find(.key(key))?.account
    }

    /// Registers a client's account, and returns the invitation for its first user.
    ///
    /// - Parameters:
    ///   - roles: what the sponsor may do for it.
    ///   - check: runs before each attempt, and not for a request that is done.
    /// - Returns: no invitation if an earlier run has registered the account.
    package func register(
        _ request: AccountRequest, for name: String, lending roles: KeyRoles, by signer: Signer,
        channel: ProtoChannel = .web,
        as operation: OperationRequest = .init("register", roles: .admin),
        check: () async throws -> Void = {}
    ) async throws -> (account: AccountID, code: String?) {
        let key = try KeyFile.random()
        let takeover = try KeyFile.random()
        let action = ProtoRegisterAccount.with {
            $0.kind = request.kind
            $0.legalName = request.legalName
            $0.country = request.country.description
            $0.keys = [ProtoKeyGrant(key.publicKey, .all)]
            $0.takeoverKey = Data(takeover.publicKey.bytes)
            if !roles.isEmpty {
                $0.delegate = signer.account.rawValue
                $0.delegateRoles = roles.rawValue
            }
        }
        let person: FirstPerson = .init(
            publicKey: key.publicKey, sponsor: signer.account, name: name,
            seed: context.keys.seal(key, at: FirstPerson.place(key.publicKey, "seed")),
            takeover: context.keys.seal(takeover, at: FirstPerson.place(key.publicKey, "takeover")))
        let receipt: FinalReceipt
        do {
            receipt = try await signer.run(operation, channel: channel) { plan in
                try await check()
                // Stored before signing, so that a crash in between loses no key.
                if try await store.firstPerson(key.publicKey) == nil { try await store.add(person) }
                plan.add(.registerAccount(action), by: signer.joined(by: key))
            }.firstReceipt()
        } catch ClientFailure.refused(let reason) {
            try await store.forgetFirstPerson(key.publicKey)
            throw ClientFailure.refused(reason)
        }
        guard let id = receipt.events.first(V1.AccountRegistered.self)?.account else {
            throw ClientFailure.failed(Phrase("The node did not report the new account’s number."))
        }
        guard try await account(of: key.publicKey) == id else {
            try await store.forgetFirstPerson(key.publicKey)
            return (id, nil)
        }
        return (id, try await keep(key, of: id, for: name, by: signer))
    }

    /// Replaces a first user's invitation; nil if the user has joined or has another sponsor.
    package func newLink(
        _ key: PublicKey, by sponsor: Signer
    ) async throws -> (name: String, code: String)? {
        guard let person = try await store.firstPerson(key), person.sponsor == sponsor.account,
            let signing = try await context.keys.open(
                person.seed, at: FirstPerson.place(key, "seed")),
            let account = try await account(of: key)
        else { return nil }
        try await store.forgetInvitation(of: key)
        return (person.name, try await keep(signing, of: account, for: person.name, by: sponsor))
    }

    /// Nil unless the session is an applicant's.
    package func application(_ cookie: String) async throws -> Application? {
        guard let (_, session, _) = try await open(cookie), !session.waits else { return nil }
        return try await store.application(of: session.person)
    }

    /// Deletes an application, unless the ledger has its key: only the applicant can decrypt that.
    package func withdraw(_ application: Application) async throws {
        guard try await account(of: application.publicKey) == nil else { return }
        try await store.withdraw(application)
    }

    // MARK: Recovery

    /// Takes an account over with the code of its recovery sheet; the session's cookie.
    ///
    /// Every other key and delegation of the account ends, and there is a new sheet.
    package func recover(
        _ account: AccountID, with code: [UInt8], as credentials: Credentials
    ) async throws -> String {
        guard let takeover = SigningKey(seed: code),
            try await client.find(.account(account))?.takeoverKey == takeover.publicKey
        else {
            log("recovery of \(account) failed", credentials.login)
            throw Refusal.codeUnknown
        }
        let key = try KeyFile.random()
        let next = try KeyFile.random()
        // Stored before signing, so that a crash in between loses no key.
        let (person, box) = try await newcomer(credentials, account, key, sheet: next)
        guard let id = try await store.takeOver(person, at: context.clock.seconds) else {
            throw Refusal.loginTaken
        }
        let action = ProtoTakeOver.with {
            $0.keys = [ProtoKeyGrant(key.publicKey, .all)]
            $0.takeoverKey = Data(next.publicKey.bytes)
        }
        let signer = context.signer(account, takeover, key)
        _ = try await signer.run(OperationRequest("take-over"), channel: .web) {
            $0.add(.takeOver(action))
        }
        try await store.keep(only: person.key)
        log("account recovered", credentials.login)
        // The user must get in even if this fails. Any later End access repeats it.
        _ = try? await KeyRemoval.cancelRecoveries(by: context.signer(account, key), channel: .web)
        return try await begin(id, box)
    }
}
