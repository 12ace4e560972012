import Localization
import Wire

/// Actions that serve an operation itself.
enum OperationActions {
    static let endRound: Action<ProtoEndRound> = .init(
        AnyAction.endRound, Phrase("End of an attempt"),
        sentence: Phrase("{who} ended an attempt without a change")
    ) {
        [Field<ProtoEndRound>]()
    }
}
