import Foundation

/// Attestors and reviewers judge readings, and the initiative sanctions accounts.
extension World {
    /// Whether anybody would accept this account's word on an owner's readings today.
    func isFit(_ judge: String, for owner: String) -> Bool {
        !suspended.contains(judge) && !banned.contains(judge)
            && (judge, owner) != (Cast.ownAuditor, Cast.owner)
            && !delegations.contains { $0 == (judge, owner) || $0 == (owner, judge) }
    }

    func attest() throws -> Bool {
        guard let evidence = pick(seen.verifications.filter(\.awaitsIssue)),
            let attestor = pick(Cast.attestors.filter { !evidence.attestors.contains($0) })
        else { return false }
        return try attest(evidence, as: attestor)
    }

    func issue() throws -> Bool {
        let attested = seen.verifications.filter { $0.awaitsIssue && $0.attestors.count > 1 }
        return try pick(attested).map { try issue($0) } ?? false
    }

    /// Collects the missing attestations of some evidence; `andIssues` also issues it.
    func completeQuorum(andIssues: Bool) throws -> Bool {
        guard let evidence = pick(seen.verifications.filter(\.awaitsIssue)) else { return false }
        let isComplete = try completeQuorum(of: evidence)
        return andIssues ? try issue(evidence) : isComplete
    }

    func completeQuorum(of evidence: Verification) throws -> Bool {
        try [Cast.auditors, Cast.operators].allSatisfy { colleagues in
            let fit = colleagues.filter { isFit($0, for: evidence.account) }
            if fit.contains(where: evidence.attestors.contains) { return true }
            return try fit.first(where: canAffordBond).map { try attest(evidence, as: $0) } ?? false
        }
    }

    /// Attestors make the owner's mistakes too: their file has the plant's current readings.
    private func attest(_ evidence: Verification, as attestor: String) throws -> Bool {
        let devices = seen.readings.filter { $0.entry == evidence.entry }.map(\.device)
        let rows = seen.readings.filter { devices.contains($0.device) }.map { "\($0.stated)" }
        try write("own.csv", ["device,start,end,wh"] + rows)
        let bond = bond
        let outcome = try sign(
            "attestation attest \(evidence.entry) --file @own.csv", as: attestor)
        // Attestations are frequent. Any other effect of one shows after the next command.
        if outcome.isAccepted {
            seen.verifications = try list("/v1/verifications").reversed()
            seen.logSize += 1
            require(
                try bond == 0 || balance(of: attestor) >= bond, .sanctions,
                "an attestor without its bond attested", attestor)
        } else {
            try check(after: outcome)
        }
        return outcome.isAccepted
    }

    func issue(_ evidence: Verification, options: String = "") throws -> Bool {
        let attestors = seen.verifications.first { $0.entry == evidence.entry }?.attestors ?? []
        let fit = attestors.filter { isFit($0, for: evidence.account) }
        let issued = seen.lots.count
        return try run("attestation issue \(evidence.entry) \(options)", as: Cast.registrar) {
            require(
                fit.contains(where: Cast.auditors.contains)
                    && fit.contains(where: Cast.operators.contains), .sanctions,
                "readings were issued on the word of an unfit attestor", "\(attestors)")
            let mints =
                try suspended.contains(evidence.account)
                && (list("/v1/lots") as [Lot]).count > issued
            require(!mints, .sanctions, "D-RECs were issued to a suspended account")
        }
    }

    func revoke() throws -> Bool {
        let candidates = seen.verifications.filter { $0.status != "corrected" }
        let issued = candidates.filter { $0.status == "issued" }
        guard let evidence = pick(issued.isEmpty || oneIn(5) ? candidates : issued),
            let attestor = pick(evidence.attestors)
        else { return false }
        let line = "attestation revoke \(evidence.entry) --reason clerical --yes"
        guard suspended.contains(attestor) else { return try run(line, as: attestor) }
        return try run(line + " --attestor \(attestor)", as: Cast.initiative)
    }

    func release() throws -> Bool {
        guard let held: Evidence = pick(try list("/v1/reviews?status=held")),
            let reviewer = pick(Cast.attestors + [Cast.ownAuditor])
        else { return false }
        // A reviewer's delegate may be the owner, who then signs for it.
        let signsItself = !delegations.contains { $0 == (reviewer, held.account) }
        let key = signsItself ? reviewer : held.account
        return try run("readings review \(held.entry) --release", as: reviewer, key: key) {
            require(
                isFit(reviewer, for: held.account), .sanctions,
                "readings were released by an unfit reviewer", reviewer)
        }
    }

    func reject() throws -> Bool {
        guard let held: Evidence = pick(try list("/v1/reviews?status=held")) else { return false }
        return try run("readings review \(held.entry) --reject", as: oneIn(2) ? held.account : "A8")
    }

    /// An attestor's listing lasts a year, which has passed in hindsight.
    func renewAttestors() throws {
        for attestor in Cast.attestors where !banned.contains(attestor) {
            _ = try sign("attestor allow \(attestor)", as: Cast.initiative)
        }
        try check(after: Outcome())
    }

    // MARK: Sanctions

    func suspend() throws -> Bool {
        guard suspended.isEmpty, let account = pick([Cast.owner, Cast.buyer, "A4", "A4", "A5"])
        else { return false }
        return try suspend(account)
    }

    func suspend(_ account: String) throws -> Bool {
        let isImpostor = account == Cast.owner && seen.logSize.isMultiple(of: 2)
        let reason = isImpostor ? " --reason false-identity" : ""
        return try run("account suspend \(account)\(reason)", as: Cast.initiative) {
            suspended.append(account)
            if isImpostor { impostors.append(account) }
        }
    }

    func approve() throws -> Bool {
        guard let account = suspended.last else { return false }
        return try run("account approve \(account)", as: Cast.initiative) {
            suspended.removeLast()
            impostors.removeAll { $0 == account }
        }
    }

    func delegate() throws -> Bool {
        guard delegations.isEmpty, let judge = pick(["A4", "A5"]) else { return false }
        let (from, to, roles) =
            oneIn(2) ? (Cast.owner, judge, "trading") : (judge, Cast.owner, "attesting")
        return try run("account delegation set \(to) --roles \(roles)", as: from) {
            delegations.append((from, to))
        }
    }

    func endDelegation() throws -> Bool {
        guard let (from, to) = delegations.last else { return false }
        return try run("account delegation end \(to)", as: from) { delegations.removeLast() }
    }

    func ban(isInterrupted: Bool) throws -> Bool {
        guard let attestor = pick(["A4", "A5"].filter { !banned.contains($0) }) else {
            return false
        }
        let line = "attestor ban \(attestor) --yes"
        let keeps = max(try balance(of: attestor) - bond, 0)
        if isInterrupted { try interrupt(line, as: Cast.initiative) }
        banned.append(attestor)
        let isAccepted = try run(line, as: Cast.initiative)
        let relying = seen.verifications.filter {
            $0.status != "corrected" && $0.attestors.contains(attestor)
        }
        require(
            relying.isEmpty, .noHarm, "a ban left attestations standing", "\(relying.map(\.entry))")
        require(try balance(of: attestor) <= keeps, .sanctions, "a banned attestor kept its bond")
        try checkBalances()
        return isAccepted
    }

    /// Votes in the newest rules.
    func switchRules() throws -> Bool {
        try run("parameters set --rules 11", as: Cast.initiative) { awaitParameters() }
    }
}
