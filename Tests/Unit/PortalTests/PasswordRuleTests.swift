import Localization
import Testing

@testable import PortalCore

@Suite("New passwords")
struct PasswordRuleTests {
    @Test(
        "Long passwords that are easy to guess are refused",
        arguments: [
            "aaaaaaaaaaaaaaaaaaaa", "passwordpassword", "123456789012345678", "qwertyuiopasdfghjkl",
            "wanjiru.kamau2024!",
        ])
    func weak(password: String) {
        let problem = PasswordRule.problem(in: password, of: ["wanjiru.kamau", "Wanjiru Kamau"])
        #expect(problem?.description.contains("easy to guess") == true)
    }

    @Test(
        "Several unrelated words are accepted, in any script",
        arguments: ["correct horse battery staple", "солнце крыша чайник вторник"])
    func strong(password: String) {
        #expect(PasswordRule.problem(in: password, of: ["jane", ""]) == nil)
    }
}
