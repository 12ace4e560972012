import Localization
package import Wire

/// What the initiative decides.
package enum GovernanceActions {
    static let setParameters = Action(
        AnyAction.setParameters, Phrase("Set parameters"),
        sentence: Phrase("{who} changed the network’s rules")
    ) {
        Field("effective", "In force from", .time) { $0.effective }
        Field("parameters", "Parameters", .record(parameters)) { $0.parameters }
    }

    static let setYield = Action(
        AnyAction.setYield, Phrase("Set a country’s yield"),
        sentence: Phrase("{who} set a country’s yield")
    ) {
        Field("country", "Country", .country) { $0.country }
        yield.of { $0.yield }
        Field("effective", "In force from", .time) { $0.effective }
    }

    static let cancelPending = Action(
        AnyAction.cancelPending, Phrase("Cancel a pending change"),
        sentence: Phrase("{who} cancelled a change")
    ) {
        Field("country", "Country", .countryOrNone, about: "Of a yield; null for parameters.") {
            $0.country
        }
        Field("effective", "Was in force from", .time) { $0.effective }
    }

    /// What the network agrees on.
    package static let parameters = Fields<ProtoParameters> { NetworkParameter.all.map(\.field) }

    /// What a country's sun gives.
    static let yield = Fields<ProtoYield> {
        Field("kilowattHoursPerKilowattPeak", "Yield, kWh/kWp a year", .number) { $0.kwhPerKwp }
        Field("monthFactorsPPM", "By month", .list(.number), scale: .partsPerMillion) {
            $0.monthFactorsPpm
        }
        Field("source", "Source", .text, about: "Where it is from.") { $0.source }
    }
}

/// What governance changed.
package enum GovernanceEvents {
    static let changed = Event<ProtoGovernanceChanged>(
        .governanceChanged, Phrase("Rules changed"), .governance
    ) {
        Field("country", "Country", .countryOrNone, about: "Of a yield; null for parameters.") {
            $0.country
        }
        Field("effective", "In force from", .time) { $0.effective }
        Field("cancelled", "Cancelled", .flag) { $0.cancelled }
    }

    static let proposalChanged: Event<ProtoProposalChanged> = Event<ProtoProposalChanged>(
        .proposalChanged, Phrase("Proposal changed"), .governance
    ) {
        Field("proposal", "Proposal", .entry) { $0.proposal }
        Field("status", "Status", .choice) { $0.status }
        Field("approvals", "Approvals", .small) { $0.approvals }
        Field("quorum", "Approvals needed", .small) { $0.quorum }
        Field("opens", "Voting opens", .time) { $0.opens }
        Field("expires", "Voting ends", .time) { $0.expires }
        Field("emergency", "In force while it is open", .flag) { $0.emergency }
    }
}
