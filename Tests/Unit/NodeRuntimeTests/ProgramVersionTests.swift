import Gateway
import NodeRuntime
import Testing

@Suite("Which program a node runs")
struct ProgramVersionTests {
    @Test("What a certificate says is read back, and anything else is nothing")
    func words() {
        let own = ProgramVersion("0.2.0")
        #expect(ProgramVersion(said: own.description) == own)
        for text in [
            "", "drec", "drec 0.2.0", "drec 0.2 rules -1", "drec x rules 1", "drec 0..1 rules 1",
            "drec 0.2.0 rules 1 more", "DREC 0.2.0 rules 1", "drec 1.2.3.4.5 rules 1",
        ] {
            #expect(ProgramVersion(said: text) == nil, "\(text)")
        }
    }

    @Test("A node that refuses a block names the version to install, where it knows a newer one")
    func advice() throws {
        let newer = try #require(ProgramVersion(said: "drec 9.1.0 rules 99"))
        let sentence = """
            The others run drec 9.1.0, whose rules this program does not know: install that \
            version, and start this node again.
            """
        #expect(RefusedBlock.advice(newer) == sentence)
        #expect(RefusedBlock.advice(nil).hasPrefix("Install the version of drec that the others"))
    }

    @Test("Versions are ordered by their numbers")
    func order() throws {
        let versions = try ["0.9.1", "0.10.0", "0.10.0.1", "1.0"].map {
            try #require(ProgramVersion(said: "drec \($0) rules 1"))
        }
        #expect(versions.shuffled().sorted() == versions)
    }
}
