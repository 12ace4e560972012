package import LedgerSchema
package import Primitives
package import Wire

extension V1 {
    /// A random inspection. Its plan and its result are unknown until it is published.
    package struct Inspection: Response {
        package let entry: LogIndex
        package let status: ProtoInspectionStatus
        package let inspector: AccountID
        package let document: LogIndex
        package let drawn: Timestamp
        package let block: Height
        package let deadline: Timestamp
        package let published: Timestamp?
        package let plan: InspectionPlan?
        package let seed: Digest?
        package let frameWattHours: UInt64?
        package let estimatePpm: UInt64?
        package let atMostPpm: UInt64?
        package var otherDraws: UInt64?
        package var void: Bool?

        package var bound: InspectionBound? {
            guard let estimatePpm, let atMostPpm else { return nil }
            return InspectionBound(estimate: estimatePpm, atMost: atMostPpm)
        }
    }

    /// The energy that an inspection draws from.
    package struct InspectionPlan: Response {
        package let start: Timestamp
        package let end: Timestamp
        package let producer: AccountID?
        package let ranges: [DRECRange]
        package let draws: Int
    }

    /// The devices that an inspection drew.
    package struct InspectionSample: Response {
        package let frameWattHours: UInt64
        package let devices: [SampledDevice]
    }

    /// A device to visit, with the energy that it claims for the period.
    package struct SampledDevice: Response {
        package let device: DeviceID
        package let draws: Int
        package let wattHours: UInt64
        package var frameWattHours: UInt64?
    }

    /// The result of a visit.
    package struct InspectionFinding: Response {
        package let device: DeviceID
        package let outcome: ProtoVisitOutcome
        package let supportedWattHours: UInt64
        package let document: LogIndex?
    }

    /// An inspection's findings, and its sample once that is published.
    package struct InspectionVisits: Response {
        package let sample: InspectionSample?
        package let findings: [InspectionFinding]
    }

    /// The latest inspection for each part of some energy.
    package struct InspectionCoverage: Response {
        package let parts: [InspectedEnergy]
    }

    /// The energy for which one inspection is the latest.
    package struct InspectedEnergy: Response {
        package let inspection: Inspection
        package var wattHours: UInt64
        package var sharedWattHours: UInt64?
    }

    /// A step of an inspection.
    package struct Inspect: Response {
        package let step: ProtoInspectionStep
        package let inspection: LogIndex?
        package let commitment: Digest?
        package let document: LogIndex?
        package let deadline: Timestamp?
        package let findings: [InspectionFinding]
        package let plan: InspectionPlan?
        package let secret: Digest?
        package let sample: InspectionSample?
    }

    /// A step of an inspection was taken.
    package struct InspectionChanged: Event {
        package let inspection: LogIndex
        package let step: ProtoInspectionStep
        package let nextBlock: Digest?
        package var otherDraws: UInt64?
    }
}
