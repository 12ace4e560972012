package import Localization
import SwiftProtobuf
package import Wire

extension ProtoAccountKind: Labelled {
    package var phrase: Phrase {
        switch self {
        case .initiative: Phrase("Initiative")
        case .authority: Phrase("Authority")
        case .developer: Phrase("Developer")
        case .aggregator: Phrase("Aggregator")
        case .buyer: Phrase("Buyer")
        case .intermediary: Phrase("Intermediary")
        case .onSiteGenerator: Phrase("On-site generator")
        case .auditor: Phrase("Auditor")
        case .meteringOperator: Phrase("Metering operator")
        case .gridOperator: Phrase("Grid operator")
        case .registry: Phrase("Registry")
        case .unspecified, .UNRECOGNIZED: Phrase("Unknown")
        }
    }
}

extension ProtoAccountStatus: Labelled {
    package var phrase: Phrase {
        switch self {
        case .active: Phrase("Active")
        case .pending: Phrase("Waiting for approval")
        case .suspended: Phrase("Suspended")
        case .unspecified, .UNRECOGNIZED: Phrase("Unknown")
        }
    }

    package var tone: Choice.Tone {
        switch self {
        case .active: .good
        case .suspended: .bad
        case .pending, .unspecified, .UNRECOGNIZED: .waiting
        }
    }
}

extension ProtoChannel: Labelled {
    package var phrase: Phrase {
        switch self {
        case .api: Phrase("API")
        case .web: Phrase("Web form")
        case .csv: Phrase("CSV file")
        case .cli: Phrase("Command line")
        case .paymentEvent: Phrase("Payment event")
        case .unspecified, .UNRECOGNIZED: Phrase("Unknown")
        }
    }
}
