import Client
import Foundation
import Localization
import Primitives
import Testing

@testable import PortalAutomation
@testable import PortalCore
@testable import PortalSamples

@Suite("Mail")
struct MailTests {
    @Test("Bad news always comes with a next step")
    func adviceForBadNews() {
        let lacking: [NoticeKind] = NoticeKind.allCases.filter { $0.isBadNews && $0.advice == nil }
        #expect(lacking.isEmpty)
    }

    private func message(_ subject: Phrase, in language: Language) -> String {
        MailMessage(
            id: "1", sender: "drec@north.example", recipient: "ann@hill.example",
            language: language,
            subject: subject, lead: Phrase("Details are in the portal:"),
            url: "https://north.example/my", time: AccessSamples.june(5)
        ).text
    }

    private func decoded(_ base64: some StringProtocol) throws -> String {
        let data = try #require(
            Data(base64Encoded: String(base64), options: .ignoreUnknownCharacters))
        return try #require(String(validating: data, as: UTF8.self))
    }

    @Test func `a program that reads nothing fails the delivery and not the node`() async {
        // The node's network library ignores this signal too.
        signal(SIGPIPE, SIG_IGN)
        // More than a pipe holds, so that the write is certain to fail.
        let long = MailMessage(
            id: "1", sender: "a@b", recipient: "c@d", language: .english,
            subject: Phrase(verbatim: "s"), lead: Phrase(verbatim: "l"),
            url: String(repeating: "x", count: 200_000), time: AccessSamples.june(5))
        await #expect(throws: ClientFailure.self) {
            try await Mailer(program: "/bin/false", address: "", sender: nil).send(long)
        }
        await #expect(throws: (any Error).self) {
            try await Mailer(program: "/no/such/program", address: "", sender: nil).send(long)
        }
    }

    @Test(arguments: [
        ("msmtp: server message: 550 5.1.1 <ann@hill.example>: User unknown", true),
        ("msmtp: message du serveur : 550-5.2.1 The account is inactive", true),
        ("556 5.1.10 Recipient address has null MX", true), ("553 #5.1.3 Bad syntax", true),
        ("msmtp: server message: 550 relay not permitted", false),
        ("554 5.7.1 Relay access denied", false), ("450 4.1.1 Unverified address", false),
        ("553 5.1.8 Sender's domain not found", false), ("552 5.2.2 Mailbox full", false),
        ("l'expéditeur Drec@north.example n'est pas accepté : 550 5.1.1 Unknown", false),
        ("cannot connect to 5.1.1.7", false), ("550 5.1.11 Unassigned", false), ("", false),
    ])
    func `only a permanent status about the destination blames the recipient`(
        complaint: String, blames: Bool
    ) {
        #expect(MailEvidence(sender: "drec@north.example").blamesRecipient(complaint) == blames)
    }

    @Test func `other mail proves a recipient at fault only on three later days`() {
        let evidence = MailEvidence(sender: "drec@north.example")
        let day = Timestamp.secondsPerDay
        for number: UInt64 in 11...20 {
            evidence.noteSuccess(to: "staff@North.example", at: number * day)
        }
        for time in [10 * day + 9, 30 * day, 30 * day + 1, 31 * day] {
            evidence.noteSuccess(to: "bea@buyer.example", at: time)
            #expect(!evidence.othersGotThrough(since: 10 * day))
        }
        evidence.noteSuccess(to: "bea@buyer.example", at: 40 * day)
        #expect(evidence.othersGotThrough(since: 10 * day))
        #expect(!evidence.othersGotThrough(since: 30 * day))
    }

    @Test func `plain English is not encoded`() {
        let text = message(Phrase("Your account was created"), in: .english)
        #expect(
            text.contains("\nSubject: Your account was created\nDate: 5 Jun 2026 00:00:00 +0000\n"))
        #expect(text.contains("7bit\n\nYour account was created\n"))
        #expect(text.hasSuffix("\nhttps://north.example/my\n"))
    }

    @Test(arguments: [
        Phrase("Your account was created"),
        Phrase(verbatim: String(repeating: "prêt 太陽🌞", count: 12)),
        Phrase(verbatim: "two\nlines"), Phrase(verbatim: "=?utf-8?B?QQ==?="),
    ])
    func `other text becomes short ASCII lines that decode one by one`(subject: Phrase) throws {
        let text = message(subject, in: .pseudo)
        let lines = text.split(separator: "\n")
        #expect(lines.allSatisfy { $0.count <= 76 && $0.utf8.count == $0.count })
        let words = lines.filter { $0.hasSuffix("?=") }.map { $0.split(separator: "?")[3] }
        #expect(try words.map(decoded).joined() == subject.text(in: .pseudo))
        let body = try decoded(#require(text.components(separatedBy: "base64\n\n").last))
        #expect(body.hasSuffix("\r\nhttps://north.example/my\r\n") && !body.contains("Details"))
    }
}
