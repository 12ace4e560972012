package import Wire

extension ProtoPriceMode: Labelled {
    package var label: String {
        switch self {
        case .spot: "Spot"
        case .fixed: "Fixed"
        case .tariff: "Tariff"
        case .deemed: "Paid at installation"
        case .unspecified, .UNRECOGNIZED: "Unknown"
        }
    }
}

extension ProtoCadence: Labelled {
    package var label: String {
        switch self {
        case .monthly: "Monthly"
        case .quarterly: "Quarterly"
        case .atInstallation: "At installation"
        case .unspecified, .UNRECOGNIZED: "Unknown"
        }
    }
}

extension ProtoRevocationReason: Labelled {
    package var label: String {
        switch self {
        case .fraud: "Fraud"
        case .dataMismatch: "The data differ"
        case .clerical: "Clerical error"
        case .keyCompromised: "The key was compromised"
        case .unspecified, .UNRECOGNIZED: "None"
        }
    }
}

extension ProtoEvidenceStep: Labelled {
    package var label: String {
        switch self {
        case .submitted: "Submitted"
        case .corrected: "Corrected"
        case .attested: "Attested"
        case .revoked: "Attestation revoked"
        case .unspecified, .UNRECOGNIZED: "Unknown"
        }
    }
}

extension ProtoCertificateStatus: Labelled {
    package var label: String {
        switch self {
        case .requested: "Requested"
        case .issued: "Issued"
        case .refused: "Refused"
        case .cancelled: "Cancelled by the registry"
        case .retired: "Retired by the registry"
        case .unspecified, .UNRECOGNIZED: "Unknown"
        }
    }

    package var tone: Choice.Tone {
        switch self {
        case .issued: .good
        case .retired: .spent
        case .refused, .cancelled: .bad
        case .requested, .unspecified, .UNRECOGNIZED: .waiting
        }
    }
}
