package import Localization

/// One of the United Nations' Sustainable Development Goals, by its number.
package enum DevelopmentGoal: Int, CaseIterable, Comparable, Phrased, Sendable {
    case poverty = 1
    case hunger, health, education, gender, water, energy, work, industry, inequality, cities,
        consumption, climate, oceans, land, peace, partnerships

    /// Parses `4,7` or `SDG4, SDG7`.
    package static func set(_ text: String?) throws(InvalidFilter) -> Set<DevelopmentGoal> {
        try InvalidFilter.values(
            "goal", { _ in text },
            { word in
                Int(word.uppercased().trimmingPrefix("SDG").drop { $0 == " " }).flatMap(Self.init)
            })
    }

    package static func < (left: Self, right: Self) -> Bool { left.rawValue < right.rawValue }

    package var phrase: Phrase {
        switch self {
        case .poverty: Phrase("No poverty")
        case .hunger: Phrase("Zero hunger")
        case .health: Phrase("Good health and well-being")
        case .education: Phrase("Quality education")
        case .gender: Phrase("Gender equality")
        case .water: Phrase("Clean water and sanitation")
        case .energy: Phrase("Affordable and clean energy")
        case .work: Phrase("Decent work and economic growth")
        case .industry: Phrase("Industry, innovation and infrastructure")
        case .inequality: Phrase("Reduced inequalities")
        case .cities: Phrase("Sustainable cities and communities")
        case .consumption: Phrase("Responsible consumption and production")
        case .climate: Phrase("Climate action")
        case .oceans: Phrase("Life below water")
        case .land: Phrase("Life on land")
        case .peace: Phrase("Peace, justice and strong institutions")
        case .partnerships: Phrase("Partnerships for the goals")
        }
    }
}
