import Foundation
package import Localization
package import Wire

/// The action of an inspection's steps, and its event.
package enum InspectionActions {
    static let inspect: Action<ProtoInspect> = Action(
        AnyAction.inspect, Phrase("Inspect"),
        sentence: Phrase("{who} took a step of an inspection")
    ) {
        Field("step", "Step", .choice) { $0.step }
        Field("inspection", "Inspection", .entryOrNone) { $0.inspection }
        Field("commitment", "Commitment", .hashOrNone) { $0.commitment }
        Field("document", "Case", .entryOrNone) { $0.document }
        Field("deadline", "Deadline", .timeOrNone) { $0.deadline }
        Field("findings", "Findings", .list(.record(finding))) { $0.findings }
        Field("plan", "Plan", .optional(.record(plan))) { $0.hasPlan ? $0.plan : nil }
        Field("secret", "Secret", .hashOrNone) { $0.secret }
        Field("sample", "Sample", .optional(.record(sample))) { $0.hasSample ? $0.sample : nil }
    }

    static let plan: Fields<ProtoInspectionPlan> = Fields("InspectionPlan") {
        Field("start", "From", .time) { $0.start }
        Field("end", "Until", .time) { $0.end }
        Field("producer", "Producer", .accountOrNone) { $0.producer }
        Field("ranges", "D-RECs", .list(.drecs), about: "None for all.") { $0.ranges }
        Field("draws", "Draws", .small) { $0.draws }
    }

    static let finding: Fields<ProtoInspectionFinding> = Fields("InspectionFinding") {
        Field("device", "Device", .device) { $0.device }
        Field("outcome", "Outcome", .choice) { $0.outcome }
        Field("supportedWattHours", "Supported", .wattHours, about: "If the outcome is smaller.") {
            $0.supportedWattHours
        }
        Field("document", "Case", .entryPlusOne) { $0.document }
    }

    package static let sample: Fields<ProtoInspectionSample> = Fields("InspectionSample") {
        Field("frameWattHours", "Energy", .wattHours) { $0.frameWattHours }
        Field("devices", "Devices", .list(.record(sampledDevice))) { $0.devices }
    }

    private static let sampledDevice: Fields<ProtoSampledDevice> = Fields("SampledDevice") {
        Field("device", "Device", .device) { $0.device }
        Field("draws", "Draws", .small) { $0.draws }
        Field("wattHours", "Energy", .wattHours, about: "All of it in the period.") { $0.wattHours }
        Field("frameWattHours", "In the plan’s ranges", Kind.wattHours.later) { $0.frameWattHours }
    }

    static let changed: Event<ProtoInspectionChanged> = Event<ProtoInspectionChanged>(
        .inspectionChanged, Phrase("Inspection changed"), .document
    ) {
        Field("inspection", "Inspection", .entry) { $0.inspection }
        Field("step", "Step", .choice) { $0.step }
        Field("nextBlock", "Block after the draw", .hashOrNone) { $0.nextBlock }
        Field("otherDraws", "Other draws", .laterNumber) { $0.otherDraws }
    }
}

extension ProtoInspectionStep: Labelled {
    package var phrase: Phrase {
        switch self {
        case .draw: Phrase("Inspection drawn")
        case .findings: Phrase("Visits recorded")
        case .reveal: Phrase("Inspection published")
        case .unspecified, .UNRECOGNIZED: Phrase("Unknown")
        }
    }
}

extension ProtoVisitOutcome: Labelled {
    package var phrase: Phrase {
        switch self {
        case .confirmed: Phrase("Confirmed")
        case .smaller: Phrase("Smaller than reported")
        case .missing: Phrase("Device not found")
        case .unreachable: Phrase("Not reached, or refused")
        case .unspecified, .UNRECOGNIZED: Phrase("Not visited")
        }
    }

    package var tone: Choice.Tone {
        self == .confirmed ? .good : self == .missing ? .bad : .waiting
    }
}
