package import Localization
package import Wire

extension ProtoPriceMode: Labelled {
    package var phrase: Phrase {
        switch self {
        case .spot: Phrase("Spot")
        case .fixed: Phrase("Fixed")
        case .tariff: Phrase("Tariff")
        case .deemed: Phrase("Paid at installation")
        case .unspecified, .UNRECOGNIZED: Phrase("Unknown")
        }
    }
}

extension ProtoCadence: Labelled {
    package var phrase: Phrase {
        switch self {
        case .monthly: Phrase("Monthly")
        case .quarterly: Phrase("Quarterly")
        case .atInstallation: Phrase("At installation")
        case .unspecified, .UNRECOGNIZED: Phrase("Unknown")
        }
    }
}

extension ProtoRevocationReason: Labelled {
    package var phrase: Phrase {
        switch self {
        case .fraud: Phrase("Fraud")
        case .dataMismatch: Phrase("The data differ")
        case .clerical: Phrase("Clerical error")
        case .keyCompromised: Phrase("The key was compromised")
        case .unspecified, .UNRECOGNIZED: Phrase("None")
        }
    }
}

extension ProtoEvidenceStep: Labelled {
    package var phrase: Phrase {
        switch self {
        case .submitted: Phrase("Submitted")
        case .corrected: Phrase("Corrected")
        case .attested: Phrase("Attested")
        case .revoked: Phrase("Attestation revoked")
        case .unspecified, .UNRECOGNIZED: Phrase("Unknown")
        }
    }
}

extension ProtoCertificateStatus: Labelled {
    package var phrase: Phrase {
        switch self {
        case .requested: Phrase("Requested")
        case .issued: Phrase("Issued")
        case .refused: Phrase("Refused")
        case .cancelled: Phrase("Cancelled by the registry")
        case .retired: Phrase("Retired by the registry")
        case .unspecified, .UNRECOGNIZED: Phrase("Unknown")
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
