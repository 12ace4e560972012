package import Ledger

/// The columns of the device table that prefill a project page.
package struct ProjectProfile: Hashable, Sendable {
    package private(set) var name: String = ""
    package private(set) var story: String?
    package private(set) var goals: String?

    /// - Parameter profile: nil if it is erased, or the node lacks it.
    package init(_ profile: Profile?) {
        for field in profile?.fields ?? [] {
            switch field.name {
            case "projectName": name = field.value
            case "impactStory": story = field.value
            case "SDGBenefits": goals = field.value
            default: break
            }
        }
    }
}
