import Testing

@Suite struct ImportRuleTests {
    @Test("every import of the sources obeys the rules")
    func sourcesObey() {
        #expect(!Repository.sources.isEmpty)
        expectNone(ImportRule.violations(in: Repository.sources))
    }

    @Test("the physical world's model shares no code with drec")
    func worldIsIndependent() {
        let model = Repository.tests.filter { $0.path.hasPrefix("Tests/WorldTests/Model/") }
        #expect(Set(model.flatMap(\.imports).map(\.module)) == ["Foundation", "Mutations"])
    }

    @Test("every rule names folders that exist")
    func foldersExist() {
        let folders = ImportRule.all.flatMap(\.folders)
        #expect(folders.filter { Repository.names(in: "Sources/\($0)").isEmpty } == [])
    }

    @Test("the map of the sources lists the layers in their order, and every target")
    func mapIsComplete() throws {
        let map = try #require(Repository.text("Sources/README.md"))
        let layers = map.matches(of: /\n### (\w+)/).map { String($0.1) }
        #expect(layers == Layer.allCases.map(\.rawValue))
        #expect(Layer.allCases.flatMap(\.targets).filter { !map.contains("`\($0)`") } == [])
    }

    @Test(
        "a violation names its rule",
        arguments: [
            ("Intake", "Client", "a layer imports only"), ("Explorer", "Store", "through Gateway"),
            ("Client", "Gateway", "neither Node nor Web"), ("PortalKit", "Explorer", "only Markup"),
            ("Verifier", "Ledger", "no rule"), ("Claims", "GRDB", "no database"),
        ])
    func namesRule(target: String, module: String, rule: String) {
        #expect(check(target, "import \(module)").map { $0.message.contains(rule) } == [true])
    }

    @Test(
        "an import that a rule forbids is found",
        arguments: [
            ("Ledger", "import Consensus"), ("Ledger", "package import Replica"),
            ("Merkle", "import Wire"), ("Merkle", "@testable import Ledger"),
            ("Primitives", "import Logging"), ("Replica", "import NIOCore"),
            ("NodeAPI", "import Store"), ("NodeAPI", "@preconcurrency package import GRDB"),
            ("Store", "import struct NodeRuntime.Driver"), ("NodeRuntime", "import Simulator"),
            ("Commands", "import Simulator"), ("drec", "import NodeRuntime"),
            ("PortalCore", "import Markup"), ("PortalImports", "import Hummingbird"),
            ("PortalAutomation", "import HTTPTypes"), ("FleetPages", "import GRDB"),
            ("PortalAPI", "import GRDB"), ("TradePages", "import FleetPages"),
            ("PortalAPI", "import PortalKit"), ("Commands", "import PortalSite"),
        ])
    func findsForbidden(target: String, line: String) {
        #expect(check(target, line).count == 1)
    }

    @Test(
        "an import that the rules allow is not found",
        arguments: [
            ("Ledger", "package import Merkle"), ("Ledger", "import SwiftProtobuf"),
            ("Merkle", "import Foundation"), ("Primitives", "import CLibcrypto"),
            ("Store", "import GRDB"), ("Peering", "import NIOCore"),
            ("NodeAPI", "import HTTPTypes"), ("Commands", "import AsyncHTTPClient"),
            ("Merkle", "// import Ledger"), ("Merkle", #"let important = "import Ledger""#),
        ])
    func passesAllowed(target: String, line: String) {
        #expect(check(target, line).isEmpty)
    }

    @Test("the checkers of a simulation share no code with what they check")
    func auditors() {
        let path = "Sources/Programs/Simulator/Audit/"
        #expect(Repository.sources.contains { $0.path.hasPrefix(path) })
        for module in ["Consensus", "Replica", "Ledger", "Merkle"] {
            let file = SourceFile(path: path + "Seeded.swift", text: "import \(module)\n")
            #expect(ImportRule.violations(in: [file]).count == 1)
        }
    }

    @Test("a target outside the layers is found")
    func findsUnknownTarget() {
        let violations = check("Attic", "import Foundation")
        #expect(violations.count == 1)
        #expect(violations.first?.message.contains("folder of a layer") == true)
    }

    private func check(_ target: String, _ line: String) -> [Violation] {
        let file = SourceFile(seededIn: target, text: "\n\(line)\n")
        return ImportRule.violations(in: [file])
    }
}
