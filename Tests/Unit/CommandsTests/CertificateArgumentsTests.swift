import Testing

@testable import Commands

struct CertificateArgumentsTests {
    @Test func manyRangesReachTheParserAsTwoArguments() {
        let ranges = (1...4).map { "DREC101-2025-\($0)" }
        #expect(
            CertificateArguments.joiningRanges(in: ["transfer"] + ranges + ["--to", "A3"])
                == ["transfer", ranges[0], ranges[1...].joined(separator: ","), "--to", "A3"])
    }
}
