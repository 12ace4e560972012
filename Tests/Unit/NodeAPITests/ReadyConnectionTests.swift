import Foundation
import NodeAPI
import Testing

/// Answers that are ready, on real connections.
@Suite struct ReadyConnectionTests {
    private static let final = "/v1/blocks/\(SampleRecords.digest(2))"

    private static func get(_ path: String, _ fields: String = "") -> String {
        "GET \(path) HTTP/1.1\r\nHost: a\r\n\(fields)\r\n"
    }

    /// The answers to requests that are sent all at once, each without its protocol.
    private static func answers(to requests: [String], _ port: Int) async throws -> [String] {
        let connection = try Connection(port: port)
        connection.send(requests.joined())
        connection.finish()
        let all = try #require(await connection.rest())
        return Array(all.components(separatedBy: "HTTP/1.1 ").dropFirst())
    }

    private static func lines(of answer: String) -> (date: String?, others: Set<String>) {
        let lines = answer.components(separatedBy: "\r\n")
        let date = lines.first { $0.hasPrefix("Date: ") }
        return (date, Set(lines.filter { $0 != date }))
    }

    @Test func `they are the same as the first one, and keep their place among others`()
        async throws
    {
        try await serving { _ in
        } _: { port in
            let ready = Self.get(Self.final)
            let requests = [
                ready, ready, Self.get("/v1/nothing"), ready, ready,
                Self.get(Self.final, "Content-Length: 2\r\n") + "ab",
                Self.get(Self.final, "If-None-Match: *\r\n"), ready,
            ]
            let answers = try await Self.answers(to: requests, port)
            try #require(
                answers.map { $0.prefix(3) }
                    == ["200", "200", "404", "200", "200", "200", "304", "200"])
            #expect(answers[6].hasSuffix("\r\n\r\n"))
            let content = Self.lines(of: answers[6]).others.filter { $0.hasPrefix("Content-") }
            #expect(content.map { String($0.prefix { $0 != ":" }) } == ["Content-Security-Policy"])
            let form = DateFormatter()
            form.locale = Locale(identifier: "en_US_POSIX")
            form.dateFormat = "'Date: 'EEE, dd MMM yyyy HH:mm:ss zzz"
            let first = Self.lines(of: answers[0])
            let then = try #require(first.date.flatMap { form.date(from: $0) })
            for place in [1, 3, 4, 5, 7] {
                let again = Self.lines(of: answers[place])
                #expect(again.others == first.others)
                let date = try #require(again.date.flatMap { form.date(from: $0) })
                #expect(abs(date.timeIntervalSince(then)) < 600)
            }
        }
    }

    @Test func `they and answers in chunks keep their own framing on one connection`() async throws
    {
        for page in ["short", String(repeating: "b", count: 20_000)] {
            try await serving(page: page) { _ in
            } _: { port in
                let (ready, chunks) = (Self.get("/page"), Self.get("/v1/accounts?format=csv"))
                let answers = try await Self.answers(to: [ready, chunks, ready, chunks], port)
                try #require(answers.count == 4)
                #expect(answers[2].hasPrefix("200") && answers[2].hasSuffix("\r\n\r\n" + page))
                #expect(answers[1].hasSuffix("\r\n0\r\n\r\n"))
                #expect(answers[3].hasSuffix("\r\n0\r\n\r\n"))
            }
        }
    }

    @Test func `a large page comes whole every time, also after a client that went away`()
        async throws
    {
        let page = (0..<150_000).map { "\($0)" }.joined(separator: " ")
        try await serving(page: page) { _ in
        } _: { port in
            let requests = Array(repeating: Self.get("/page"), count: 4)
            for _ in 0..<2 {
                let answers = try await Self.answers(to: requests, port)
                #expect(answers.count == 4)
                #expect(answers.allSatisfy { $0.hasSuffix("\r\n\r\n" + page) })
                let leaving = try Connection(port: port)
                leaving.send(requests.joined())
                #expect(await leaving.receive(bytes: 1).hasPrefix("HTTP/1.1 200"))
                leaving.hangUp()
            }
        }
    }

    @Test func `a client that has closed its side gets all of a ready answer`() async throws {
        try await serving(page: String(repeating: "a", count: 900_000)) { _ in
        } _: { port in
            #expect(try await Self.answers(to: [Self.get("/page")], port).count == 1)
            let connection = try Connection(port: port, buffer: 16 * 1_024)
            connection.send(Self.get("/page"))
            connection.finish()
            #expect(await connection.countSlowly(pausing: 50, forSeconds: 1) ?? 0 > 900_000)
        }
    }

    @Test func `nothing is answered behind the last answer of a connection`() async throws {
        try await serving { _ in
        } _: { port in
            let old = "GET /livez HTTP/1.0\r\nConnection: keep-alive\r\n\r\n"
            let ready = Self.get(Self.final)
            let answers = try await Self.answers(to: [ready, old, ready], port)
            #expect(answers.count == 1 && answers[0].contains("HTTP/1.0 200"))
        }
    }

    @Test func `each is counted once against the client's allowance`() async throws {
        try await serving {
            ($0.limitsLoopback, $0.burst, $0.requestsPerSecond) = (true, 3, 1)
        } _: { port in
            let start = ContinuousClock.now
            let requests = Array(repeating: Self.get(Self.final), count: 100)
            let answers = try await Self.answers(to: requests, port)
            let regained = Int((ContinuousClock.now - start).components.seconds)
            try #require(answers.count == 100)
            #expect((3...3 + regained).contains(answers.count { $0.hasPrefix("200") }))
            #expect(answers.allSatisfy { $0.contains("RateLimit: ") })
        }
    }

    @Test func `a client that asks for nothing else is not taken for silent`() async throws {
        try await serving {
            $0.idleSeconds = 4
        } _: { port in
            let connection = try Connection(port: port)
            #expect(await connection.keepsAnswering(Self.get(Self.final), forSeconds: 6))
            #expect(await connection.rest() != nil)
        }
    }
}
