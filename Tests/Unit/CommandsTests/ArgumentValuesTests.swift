import ArgumentParser
import Primitives
import Testing

@testable import Commands

@Suite struct ArgumentValuesTests {
    private func request(_ line: String) throws -> [String: CanonicalJSON] {
        let (command, rest) = DRECCommand.command(for: line.split(separator: " ").map(String.init))
        return ArgumentValues.of(try command.parseAsRoot(rest))
    }

    @Test func `the order of options, the node, the keys and the output do not count`() throws {
        let plain = try request("offer sell EAC104-2026-1 --price 85 --through 2026-12-31")
        let other = try request(
            "offer sell --until=2027-01-01 --json --yes --price 85 --key a --cosign b "
                + "--public http://c --member http://d --idempotency-key e EAC104-2026-1")
        #expect(plain == other)
    }

    @Test func `every other argument counts`() throws {
        let lines = [
            "offer sell EAC104-2026-1 --price 85 --through 2026-12-31",
            "offer sell EAC104-2026-1 --price 86 --through 2026-12-31",
            "offer sell EAC104-2026-2 --price 85 --through 2026-12-31",
            "registry refuse EAC104-2026-1", "registry refuse EAC104-2026-1..2",
            "parameters set --rules 10", "parameters set --rules 11",
            "parameters set --rules 11 --force", "parameters set --rules 11 --effective 2027-01-01",
            "parameters set --rules 11 --effective 2027-01-02",
            "device update D5 --capacity-kw 3", "device update D5 --panels-kwp 3",
            "device update D6 --panels-kwp 3",
            "account keys remove a", "account keys remove a b", "account keys remove a --added end",
            "account keys remove a --added keep",
            "yield set KEN 1600 --source a", "yield set IND 1600 --source a",
            "reservation accept 5", "reservation accept 6",
        ]
        let requests = try lines.map { CanonicalJSON.object(try request($0)).canonicalText }
        #expect(Set(requests).count == lines.count)
    }
}
