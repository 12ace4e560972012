/// The colour of a badge, notice or chart. It always comes with words.
package enum Tone: String, Sendable {
    case neutral, good, waiting, bad
    /// Redeemed.
    case spent
    /// Generation. Too pale for text.
    case sun
    /// A second series in a chart.
    case blue

    /// Its CSS class.
    package var html: HTML { HTML(rawValue) }
}
