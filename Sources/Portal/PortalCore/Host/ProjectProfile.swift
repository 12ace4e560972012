/// The columns of the device table that prefill a project page.
package struct ProjectProfile: Sendable {
    package let name: String
    package let story: String?
    package let goals: String?

    package init(_ profile: [String: String]) {
        name = profile["projectName", default: ""]
        story = profile["impactStory"]
        goals = profile["SDGBenefits"]
    }
}
