import Client
import FormData
import Ledger
import Localization
import Markup
import Primitives
import Workflows

/// The form that sets a country's yield.
enum YieldForm {
    static var fields: [HTML.FormField] {
        [
            .init("country", tr("Country"), hint: tr("Its code or name.")),
            .init(
                "yield", tr("kWh per kWp per year"),
                hint: tr("Such as 1600. Readings far above it are refused.")),
            .init(
                "source", tr("Source"), hint: tr("Such as Global Solar Atlas 2.0. It is public.")),
            .init(
                "effective", tr("Valid from"), .input("date"),
                hint: tr("Leave it empty for the earliest day that the network permits."),
                isRequired: false),
        ]
    }

    /// Nil if there are problems.
    static func request(_ values: FormValues, _ problems: inout [String: String]) -> YieldRequest? {
        let country = values.country("country", &problems)
        let amount = values.number("yield", &problems)
        let limits = ParameterBounds.yieldKwhPerKwp
        if let amount, !limits.contains(amount) {
            problems["yield"] =
                Phrase(
                    "Enter a whole number from {least} to {most}.",
                    ["least": limits.lowerBound, "most": limits.upperBound]
                ).localized
        }
        if values["source"].isEmpty {
            problems["source"] = Phrase("Please fill this in.").localized
        }
        let effective = Moment(argument: values["effective"])?.timestamp
        if effective == nil, values.filled("effective") != nil {
            problems["effective"] =
                Phrase("Enter a day, such as {example}.", ["example": "2027-01-01"]).localized
        }
        guard problems.isEmpty, let country, let amount else { return nil }
        return YieldRequest(
            country: country.code, kilowattHours: amount, source: values["source"],
            effective: effective)
    }
}
