import Localization

extension HTML {
    /// Whether the page that is being written belongs to a trial network.
    @TaskLocal package static var isOfTrialNetwork: Bool = false

    /// The first line of every page of a trial network, also on paper.
    package static var trialBanner: HTML {
        guard isOfTrialNetwork else { return .empty }
        let text: HTML = tr("This is a trial network. Do not buy or claim its certificates.")
        return "<aside class=\"trial\">\(text)</aside>\n"
    }
}
