package import Localization
import Primitives
import SwiftProtobuf
package import Wire

extension ProtoDeviceKind: Labelled {
    package var phrase: Phrase {
        switch self {
        case .solarHomeSystem: Phrase("Solar home system")
        case .miniGrid: Phrase("Mini-grid")
        case .microGrid: Phrase("Micro-grid")
        case .irrigationPump: Phrase("Irrigation pump")
        case .standAloneBattery: Phrase("Stand-alone battery")
        case .rooftop: Phrase("Rooftop")
        case .behindTheMeter: Phrase("Behind the meter")
        case .gridWithExport: Phrase("Grid-connected with export")
        case .lantern: Phrase("Solar lantern")
        case .other: Phrase("Other")
        case .notStated: Phrase("Not stated")
        case .unspecified, .UNRECOGNIZED: Phrase("Unknown")
        }
    }
}

extension ProtoDeviceKind {
    /// The name of such a device in a title or a sentence.
    package var noun: Phrase { self == .notStated ? Phrase("Solar device") : phrase }
}

extension ProtoDeviceStatus: Labelled {
    package var phrase: Phrase {
        switch self {
        case .active: Phrase("Active")
        case .closed: Phrase("Closed")
        case .unspecified, .UNRECOGNIZED: Phrase("Unknown")
        }
    }

    package var tone: Choice.Tone {
        switch self {
        case .active: .good
        case .closed: .spent
        case .unspecified, .UNRECOGNIZED: .waiting
        }
    }
}

extension ProtoGridConnection: Labelled {
    package var phrase: Phrase {
        switch self {
        case .offGrid: Phrase("Not connected")
        // A table that says only "connected: yes" gets this value too.
        case .captive: Phrase("Connected, no feed-in stated")
        case .exportAllowed: Phrase("Connected, may feed in")
        case .notStated: Phrase("Not stated")
        case .unspecified, .UNRECOGNIZED: Phrase("Unknown")
        }
    }
}

extension ProtoOffTaker: Labelled {
    package var phrase: Phrase {
        switch self {
        case .school: Phrase("School")
        case .education: Phrase("Education")
        case .healthFacility: Phrase("Health facility")
        case .residential: Phrase("Homes")
        case .commercial: Phrase("Commercial")
        case .industrial: Phrase("Industrial")
        case .publicSector: Phrase("Public sector")
        case .agriculture: Phrase("Agriculture")
        case .utility: Phrase("Utility")
        case .community: Phrase("Community")
        case .notStated: Phrase("Not stated")
        case .unspecified, .UNRECOGNIZED: Phrase(verbatim: "")
        }
    }
}

extension ProtoDataSource: Labelled {
    package var phrase: Phrase {
        switch self {
        case .platform: Phrase("Monitoring platform")
        case .smartMeter: Phrase("Smart meter")
        case .inverter: Phrase("Inverter")
        case .chargeController: Phrase("Charge controller")
        case .manual: Phrase("Read by hand")
        case .paymentEvent: Phrase("Payment events")
        case .notStated: Phrase("Not stated")
        case .unspecified, .UNRECOGNIZED: Phrase(verbatim: "")
        }
    }
}

extension ProtoReadKind: Labelled {
    package var phrase: Phrase {
        switch self {
        case .history: Phrase("History")
        case .delta: Phrase("Delta")
        case .aggregate: Phrase("Counter")
        case .unspecified, .UNRECOGNIZED: Phrase("Unknown")
        }
    }
}

extension ProtoDeviceDetails {
    /// `32.4 kWp`, or “Not stated”.
    package static func phrase(panelWatts watts: UInt64?) -> Phrase {
        guard let watts, watts > 0 else { return Phrase("Not stated") }
        return Phrase("{size} kWp", ["size": PhraseValue.number(watts.thousandth)])
    }
}
