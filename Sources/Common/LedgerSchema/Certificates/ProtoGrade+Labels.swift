package import Localization
import SwiftProtobuf
package import Wire

extension ProtoGrade: Labelled {
    package var phrase: Phrase {
        switch self {
        case .declared: Phrase("Declared")
        case .reviewed: Phrase("Reviewed")
        case .signed: Phrase("Signed by the meter")
        case .attested: Phrase("Attested")
        case .unspecified, .UNRECOGNIZED: Phrase("Unknown")
        }
    }

    package var tone: Choice.Tone { self > .declared ? .good : .waiting }

    /// The requirement that energy has at least this grade.
    package var asMinimum: Phrase { Phrase("Minimum grade: {grade}", ["grade": phrase]) }

    /// Its name, and who vouches for such energy.
    package var explanation: Phrase {
        switch self {
        case .declared: Phrase("Declared: the energy rests on its owner’s word.")
        case .reviewed: Phrase("Reviewed: an independent reviewer had approved the device.")
        case .signed: Phrase("Signed: the checked meter of an approved device signed the readings.")
        case .attested: Phrase("Attested: independent attestors confirmed the readings.")
        case .unspecified, .UNRECOGNIZED: phrase
        }
    }
}
