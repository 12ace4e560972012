import Intake
import Primitives
import Wire

/// The spellings that every command accepts for countries, device types, off-takers and energy.
enum OptionValue {
    /// A value, or several with commas, as a node spells it. An unknown one is returned unchanged,
    /// for the command to refuse.
    static func standard(_ text: String, of option: String) -> String {
        if let whole = known(text, of: option) { return whole }
        return text.split(separator: ",", omittingEmptySubsequences: false)
            .map { known(String($0), of: option) ?? String($0) }.joined(separator: ",")
    }

    private static func known(_ text: String, of option: String) -> String? {
        switch option {
        case "country", "location": CountryCode(argument: text)?.description
        case "device-type": (try? deviceType(text)).map { "\($0)" }
        case "off-taker": (try? offTaker(text)).map { "\($0)" }
        default: nil
        }
    }

    static func deviceType(_ text: String) throws -> ProtoDeviceKind {
        try ProtoDeviceKind(written: text) ?? Choice.named(text, "--device-type")
    }

    static func offTaker(_ text: String) throws -> ProtoOffTaker {
        try ProtoOffTaker(written: text) ?? Choice.named(text, "--off-taker")
    }

    /// `1.5MWh` as `1500`. A text without a unit is returned unchanged.
    static func kilowattHours(_ text: String) throws -> String {
        try CertificateArguments.count([text]).map { String($0) } ?? text
    }
}
