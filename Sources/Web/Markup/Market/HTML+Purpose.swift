import Claims
import Localization

extension HTML {
    /// A redemption's purpose. One that drec wrote for a claim is translated, without the id.
    package static func purpose(_ text: String) -> HTML {
        if ClaimFile.isContribution(text) { return tr("Contribution") }
        return ClaimFile.isConsumption(text) ? tr("Electricity consumption") : HTML(user: text)
    }
}
