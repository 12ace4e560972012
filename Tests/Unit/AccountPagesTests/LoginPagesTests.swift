import Client
import Foundation
import HTTPTypes
import Ledger
import Localization
import Markup
import Primitives
import Testing
import Wire

@testable import AccountPages
@testable import FormData
@testable import PortalCore
@testable import PortalKit
@testable import PortalSamples

@Suite("Login, applications, recovery, settings and help")
struct LoginPagesTests {
    private typealias Sample = AccessSamples

    @Test func `a failed login keeps the name and the destination, but not the password`() throws {
        let view = LoginView(
            values: FormValues(encoded: "login=ann&password=hunter2&to=/my/devices"),
            problem: CredentialFields.tooManyAttempts(wait: 20))
        try expectPage(has: ["in 20 seconds", "Open an account"]) {
            view.password(takesApplications: true)
        }
        try expectPage(has: ["six digits", "in 20 seconds"]) { view.code }
        let page = view.password(takesApplications: false)
        #expect(page.status == .unauthorized && !page.text.contains("Open an account"))
        #expect(page.markup.contains("\"ann\"") && page.markup.contains("\"/my/devices\""))
        #expect(!page.markup.contains("hunter2"))
    }

    @Test func `joining reports each invalid field`() throws {
        let values = FormValues(encoded: "login=zoë&password=short")
        try expectPage(
            has: ["Welcome to Hill", "Enter your name.", "without accents", "It has 5 characters"],
            except: ["Hill"]
        ) {
            JoinView(
                accountName: "Hill", name: "Zoë", values: values,
                problems: CredentialFields(values).problems
            ).page
        }
        try expectPage(has: ["ask the sender"]) { JoinView.unknown }
        try expectPage(has: ["has not confirmed"]) { JoinView.unconfirmed }
    }

    @Test func `an application shows its problems and its state`() throws {
        let values = FormValues(encoded: "kind=auditor&country=Atlantis")
        try expectPage(has: ["North reviews your application", "Only companies", "No country"]) {
            var problems: [String: String] = [:]
            #expect(AccountForm.request(values, &problems) == nil)
            return ApplicationView(sponsorName: "North", values: values, problems: problems).page
        }
        try expectPage(has: ["does not accept"]) { ApplicationView.closed }
        let key = try Sample.key(1)
        for (reason, text) in [(nil, "awaiting approval"), ("Not <here>", "Reason: Not <here>")] {
            let application = Application(
                id: 1, applicant: "Amina", kind: .buyer, legalName: "", country: "KEN",
                publicKey: key, seed: [], takeoverKey: key, made: Sample.june(3).rawValue,
                declined: reason)
            try expectPage(has: [text, "Amina, requested on 3 Jun 2026."]) {
                ApplicationView.status(of: application)
            }
        }
    }

    @Test func `the recovery sheet has all that the recovery form needs`() throws {
        try expectPage(has: ["Hill School", "Account A4", "Recovery code 3f07 99ac"]) {
            RecoverySheetView(
                account: Sample.own, legalName: "Hill School", seed: [0x3F, 7, 0x99, 0xAC]
            ).page
        }
        try expectPage(has: ["Account", "Recovery code", "newest sheet"]) {
            RecoveryView(problems: CredentialFields.problem(.codeUnknown)).page
        }
        try expectPage(has: ["no sheet to print"]) { RecoverySheetView.missing }
    }

    @Test func `login codes can be turned off only if the account allows it`() throws {
        var model = SettingsModel(
            name: "Ann", login: "ann@hill.example", newSecret: Array("12345".utf8),
            requiresCodes: true,
            sessions: (1...3).map {
                .init(
                    id: "\($0)", start: Sample.june($0), lastActive: Sample.june(4),
                    isCurrent: $0 == 1)
            })
        try expectPage(
            has: [
                "Set it up to continue", "GEZDGNBV", "1 Jun 2026, 00:00 4 Jun 2026 This browser",
                "End all other",
            ], except: [SecondFactor.link(Array("12345".utf8), login: model.login)]
        ) { SettingsView(model: model).page }
        model.newSecret = nil
        try expectPage(has: ["requires this of everybody"], lacks: ["Turn off", "Set it up"]) {
            SettingsView(model: model).page
        }
        model.requiresCodes = false
        try expectPage(has: ["Turn off login codes"]) { SettingsView(model: model).page }
    }

    @Test func `an interrupted form shows its input, except for passwords`() throws {
        let values = FormValues(encoded: "beneficiary=Lake&new=secret&number=1f")
        try expectPage(has: ["Beneficiary Lake"], lacks: ["1f", "secret"]) {
            KeptForm(values, to: .orders).page
        }
        try expectPage(has: ["not been submitted"], lacks: ["secret"]) {
            KeptForm(values, to: .settings).page
        }
    }

    @Test(arguments: [true, false])
    func `only its own user can resume a form of another account`(isOwn: Bool) throws {
        let visitor = Visitor(
            name: "Ann", login: "ann", account: Sample.own, accountName: "Hill", own: Sample.own,
            ownKind: .developer, key: try Sample.signingKey(1), roles: .all, sheet: nil,
            hasSecond: false, needsSecond: false, since: Sample.june(1))
        let other = FormOwner.Other(
            account: Sample.other, isOwn: isOwn, values: FormValues(), target: .form(.people))
        try expectPage(has: ["This form was for Lake (A2)", "continue as Hill"], except: ["Lake"]) {
            other.page(for: visitor, name: "Lake")
        }
        #expect(other.page(for: visitor, name: "Lake").text.contains("Act for Lake again") == isOwn)
    }

    @Test func `help has the contact and the retention periods`() throws {
        let view = HelpView(contact: "<South>, help@south.example, https://south.example/privacy")
        try expectPage(has: ["<South>, help@", "after 7 days", "for 90 days", "If you buy"]) {
            view.page
        }
        for part in [
            "id=\"contact\"", "id=\"privacy\"", "\"mailto:help@south.example\"",
            "\"https://south.example/privacy\"",
        ] { #expect(view.page.markup.contains(part)) }
        try expectPage(has: ["has not published a contact"]) { HelpView(contact: nil).page }
    }

    @Test func `failures that any page may meet are explained`() throws {
        let failures: [(any Error, String)] = [
            (POSIXError(.ENOSPC), "Tell its operator"),
            (ClientFailure.refused(FailureReason(.quorumMissing)), "(refusal 725)"),
            (ClientFailure.failed(FullDisk.phrase), "Try again in a minute."),
        ]
        for (error, text) in failures {
            try expectPage(has: [text]) { try Sample.page(#require(PortalAnswer(error))) }
        }
    }
}
