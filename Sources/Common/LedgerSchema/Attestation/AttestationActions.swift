import Ledger
import Localization
import Primitives
package import Wire

/// What the initiative decides about verified energy.
package enum RouteActions {
    static let setPolicy = Action(
        AnyAction.setRoutePolicy, Phrase("Set quorum and fees"),
        sentence: Phrase("{who} set the quorum and the fees")
    ) {
        Field("effective", "In force from", .timeOrNone) { $0.effective }
        Field("policy", "Quorum and fees", .record(policy)) { $0.policy }
        Field("units", "Units created", .list(.record(share))) { $0.units }
    }

    static let setProgramme = Action(
        AnyAction.setProgramme, Phrase("Set a programme"), sentence: Phrase("{who} set a programme")
    ) {
        Field("number", "Programme", .number) { $0.number }
        Field("effective", "In force from", .timeOrNone) { $0.effective }
        Field("programme", "New settings", .record(programme)) { $0.programme }
    }

    static let setAttestor = Action(
        AnyAction.setAttestor, Phrase("List or ban an attestor"),
        sentence: Phrase("{who} listed or banned an attestor")
    ) {
        Field("account", "Account", .account) { $0.account }
        Field("until", "Listed until", .timeOrNone) { $0.until }
        Field("banned", "Permanently banned", .flag) { $0.banned }
    }

    /// Who must attest, and what a sale costs.
    package static let policy = Fields<ProtoRoutePolicy>("RoutePolicy") {
        Field("auditors", "Minimum auditors", .small) { $0.auditors }
        Field("operators", "Minimum operators", .small) { $0.operators }
        Field("buyerFeePPM", "Buyer’s fee", .number, scale: .partsPerMillion) { $0.buyerFeePpm }
        Field("sellerFeePPM", "Seller’s fee", .number, scale: .partsPerMillion) { $0.sellerFeePpm }
        Field("burnPPM", "Burnt share of fees", .number, scale: .partsPerMillion) { $0.burnPpm }
        Field("floor", "Minimum supply after burning", .units) { $0.floor }
        Field("treasury", "The rest goes to", .account) { $0.treasury }
        Field("attestorBond", "Attestor’s bond", Kind.units.later) { $0.attestorBond }
    }

    private static let share = Fields<ProtoUnitShare>("UnitShare") {
        Field("account", "Account", .account) { $0.account }
        Field("amount", "Amount", .units) { $0.micro }
    }

    package static let programme = Fields<ProtoProgramme>("ProgrammeTerms") {
        Field("code", "Code", .text) { $0.code }
        Field("title", "Programme", .text) { $0.title }
        Field("registry", "Registry", .text) { $0.registry }
        Field("country", "Country", .countryOrNone) { $0.country }
        Field("region", "Region", .textOrNone, about: "ISO 3166-2.") { $0.region }
        Field("maximumWatts", "Devices up to", .numberOrNone, about: "W; null for any.") {
            $0.maxWatts
        }
        Field("attested", "Attested energy only", .flag) { $0.attested }
        Field("priceMode", "Price", .choice) { $0.priceMode }
        Field("cadence", "Issued", .choice) { $0.cadence }
        Field("currency", "Currency", .textOrNone) { $0.currency }
        Field("lowMicroPerMegawattHour", "Price of a MWh, from", .number, scale: .millionths) {
            $0.lowMicroPerMwh
        }
        Field("highMicroPerMegawattHour", "Price of a MWh, to", .number, scale: .millionths) {
            $0.highMicroPerMwh
        }
        Field("source", "Source", .textOrNone) { $0.source }
        Field("registrars", "Registrars", .list(.account)) { $0.registrars }
    }

    static let changed = Event<ProtoRouteChanged>(
        .routeChanged, Phrase("Rules of attestation set"), .governance
    ) {
        Field("programme", "Programme", .numberOrNone) { $0.programme }
        Field("attestor", "Attestor", .accountOrNone) { $0.attestor }
        Field("effective", "In force from", .time) { $0.effective }
    }
}

/// Readings that attestors vouch for.
package enum AttestationActions {
    package static let openProject = Action(
        AnyAction.openProject, Phrase("Open a facility’s pool"),
        sentence: Phrase("{who} opened a facility’s pool")
    ) {
        Field(
            "programme", "Programme", .number, at: \.programme,
            hint: Phrase("Its number in drec programme list."))
        Field(
            "region", "Region", .textOrNone, at: \.region, or: "",
            hint: Phrase("ISO 3166-2, such as US-NJ."))
        Field(
            "facility", "Facility at the registry", .text, at: \.facility,
            hint: Phrase("What the registry calls the facility."))
        Field(
            "successor", "Device taken over", .laterDevice, at: \.successor, or: 0,
            hint: Phrase(
                "Your device from drec device take-over, to reopen its predecessor's facility."))
        Field("country", "Country", Kind.country.later { $0.isEmpty }) { $0.country }
        Field("attested", "Attested", Kind.flag.later { !$0 }) { $0.attested }
    }

    static let assignDevices = Action(
        AnyAction.assignDevices, Phrase("Assign devices"),
        sentence: Phrase("{who} assigned devices to a pool")
    ) {
        Field("project", "Pool", .optional(.project), about: "Null for none.") {
            $0.project == 0 ? nil : $0.project
        }
        Field("from", "From", .time) { $0.from }
        Field("devices", "Devices", .list(.device)) { $0.devices }
    }

    static let replaceMeter = Action(
        AnyAction.replaceMeter, Phrase("Replace a meter"),
        sentence: Phrase("{who} replaced a meter")
    ) {
        Field("device", "Device", .device) { $0.device }
        Field("at", "Time", .time) { $0.at }
        Field("meterHash", "Meter’s hash", .hash) { $0.meterHash }
        Field("meterKey", "Meter’s key", .hashOrNone) { $0.meterKey }
        Field("firstCounter", "New meter began at", .wattHours) { $0.firstCounter }
    }

    static let submitEvidence = Action(
        AnyAction.submitEvidence, Phrase("Submit evidence"),
        sentence: Phrase("{who} sent readings to be verified")
    ) {
        Field("corrects", "In place of", .entryOrNone) { $0.corrects }
        Field("correctedReads", "Rows withdrawn", .small) { action in
            action.rows.isEmpty
                ? action.corrected.device.count : action.rows.reduce(0) { $0 + Int($1.count) }
        }
        Field("rows", "Corrected rows", CertificateActions.rowRuns) { $0.rows }
        Field("counters", "Corrected counters", CertificateActions.counters) { $0.counters }
    }

    static let attest = Action(
        AnyAction.attest, Phrase("Attest readings"), sentence: Phrase("{who} attested readings")
    ) {
        Field("items", "Readings", .list(.record(attested))) { $0.items }
    }

    private static let attested = Fields<ProtoAttestedReads>("AttestedReads") {
        Field("verification", "Readings", .verification) { $0.verification }
        Field("readsRoot", "Root of the readings", .hash) { $0.readsRoot }
    }

    static let revoke = Action(
        AnyAction.revokeAttestation, Phrase("Revoke an attestation"),
        sentence: Phrase("{who} revoked an attestation")
    ) {
        Field("attestor", "Attestor", .account) { $0.attestor }
        Field("verifications", "Readings", .list(.verification)) { $0.verifications }
        Field("reason", "Reason", .choice) { $0.reason }
    }

    static let issue = Action(
        AnyAction.issue, Phrase("Issue attested energy"),
        sentence: Phrase("{who} had certificates issued for attested energy")
    ) {
        Field("verification", "Readings", .verification) { $0.verification }
    }
}

/// What became of readings that are attested.
package enum AttestationEvents {
    static let moved = Event<ProtoEvidenceMoved>(.evidenceMoved, Phrase("Evidence"), .verification)
    {
        Field("verification", "Readings", .verification) { $0.verification }
        Field("owner", "Account", .account) { $0.owner }
        Field("step", "What happened", .choice) { $0.step }
        Field("attestor", "Attestor", .accountOrNone) { $0.attestor }
        Field("reason", "Reason", .choice) { $0.reason }
        Field("wattHours", "Energy", .wattHours) { $0.wattHours }
    }.inHistories { $0.attestor > 0 ? [$0.owner, $0.attestor] : [$0.owner] }

    static let issued = Event<ProtoEnergyIssued>(
        .energyIssued, Phrase("Attested energy issued"), .mint
    ) {
        Field("verification", "Readings", .verification) { $0.verification }
        Field("placementsRoot", "Root of the placements", .hash) { $0.placementsRoot }
        Field("placementsCount", "Placements", .small) { $0.placementsCount }
        Field("filled", "Has evidence again", .list(.record(interval))) { $0.filled }
        Field("issues", "Issued", .list(.record(CertificateEvents.issue))) { $0.issues }
        Field("places", "Order of the places", laterIntervals) { $0.places }
        Field("skipped", "Corrected rows", CertificateActions.rowRuns) { $0.skipped }
        Field("vintages", "Year by local time", CertificateActions.vintageRuns) { $0.vintages }
        Field("shortfall", "Stays frozen", laterIntervals) { $0.shortfall }
    }

    private static let laterIntervals = Kind.list(.record(interval)).later { $0.isEmpty }

    static let frozen = Event<ProtoEnergyFrozen>(.energyFrozen, Phrase("Energy frozen"), .freeze) {
        Field("verification", "Readings", .verification) { $0.verification }
        Field("intervals", "Lacks evidence", .list(.record(interval))) { $0.intervals }
    }

    static let assigned = Event<ProtoDevicesAssigned>(
        .devicesAssigned, Phrase("Devices assigned"), .verification
    ) {
        Field("project", "Pool", .optional(.project)) { $0.project == 0 ? nil : $0.project }
        Field("from", "From", .time) { $0.from }
        Field("count", "Devices", .small) { $0.count }
    }

    private static let interval = Fields<ProtoSeriesInterval>("SeriesInterval") {
        Field("series", "Series", .series) {
            SeriesID(project: PoolID($0.project), vintage: $0.vintage)
        }
        Field("offsetWattHours", "From", .wattHours) { $0.offset }
        Field("wattHours", "Energy", .wattHours) { $0.length }
    }
}
