import ArgumentParser
import Client
import Foundation
import NIOCore
import Primitives

/// The status of each node of a local network, and whether they agree.
struct NetworkSurvey: Sendable {
    /// The hash of its genesis file.
    let network: Digest
    let nodes: [LocalNode]
    /// How long a node may take to answer; one that is stopped never does.
    var timeout = TimeAmount.seconds(5)

    /// One node's response.
    private struct Finding: Sendable {
        let name: String
        let url: String
        /// Nil if it did not answer.
        var status: WithJSON<V1.Status>?
        /// Why it is not ready, or did not answer.
        var trouble: String?
        /// Its block at the height that is compared.
        var block: V1.Block?
    }

    /// - Throws: ``ClientFailure/failed(_:)`` where a node is not ready or not there,
    ///   ``ClientFailure/refused(_:)`` where nodes differ.
    func tell(json: Bool) async throws {
        let clients = try nodes.map { node in
            NodeClient(
                publicURL: try node.addresses().publicURL, memberURL: "", timeout: timeout)
        }
        var findings = await all(clients) { index in
            await status(of: nodes[index].name, clients[index])
        }
        // All have the blocks up to here, if they have the same chain.
        let height = findings.compactMap { $0.status?.height.rawValue }.min() ?? 0
        findings = await all(clients) { [findings] index in
            var finding = findings[index]
            if height > 0, finding.status != nil {
                finding.block = try? await clients[index].get(.block(Height(height)))
            }
            return finding
        }
        await findLaggards(&findings, clients)
        let marks = Set(
            findings.compactMap(\.block).map { [$0.hash, $0.logRoot, $0.stateRoot] })
        var safety: NetworkSafety?
        if let ready = findings.firstIndex(where: { $0.trouble == nil }) {
            safety = try? await NetworkSafety(clients[ready])
        }
        if json {
            report(findings, height, agree: marks.count <= 1, safety)
        } else {
            print(findings)
            if marks.count == 1 {
                Output.line("the same block \(height) and roots on all nodes that answer")
            }
            if let last = findings.compactMap({ $0.status?.height.rawValue }).max(),
                last > height, findings.contains(where: { $0.trouble != nil })
            {
                Output.line(
                    "later blocks, up to \(last), are not on all nodes and were not compared")
            }
            safety?.lines.forEach(Output.line)
        }
        guard marks.count <= 1 else {
            throw ClientFailure.refused("the nodes have different blocks at height \(height)")
        }
        let troubled = findings.filter { $0.trouble != nil }.map(\.name)
        guard troubled.isEmpty else {
            throw ClientFailure.failed("not ready: \(troubled.joined(separator: ", "))")
        }
        let warnings: [String] = findings.compactMap { finding in
            finding.status?.warning.map { "ATTENTION: \(finding.name): \($0)." }
        }
        warnings.forEach(Output.note)
        guard warnings.isEmpty else { throw ExitCode.findings }
    }

    /// Names the nodes that the others have gone on without, and that do not know it themselves.
    ///
    /// They are asked in turn, and a block may be made meanwhile: who seems to be behind is asked
    /// again.
    private func findLaggards(_ findings: inout [Finding], _ clients: [NodeClient]) async {
        func time(_ finding: Finding) -> UInt64? { finding.status?.headTime.timestamp.rawValue }
        let heights = findings.map { $0.status?.height.rawValue }
        guard let last = heights.compactMap(\.self).max(),
            let newest = findings.compactMap(time).max()
        else { return }
        for (index, height) in heights.enumerated() where findings[index].trouble == nil {
            guard var height, height < last, let own = time(findings[index]),
                newest - own >= NetworkSurvey.leastLag
            else { continue }
            for _ in 0..<10 where height < last {
                try? await Task.sleep(for: .milliseconds(300))
                let status = try? await clients[index].get(.status)
                height = status?.height.rawValue ?? height
            }
            guard height < last else { continue }
            findings[index].trouble =
                "left behind at block \(height), others have block \(last)"
        }
    }

    /// A shorter lag, in seconds, may only reflect the order in which the nodes were queried.
    private static let leastLag: UInt64 = 10

    private func all(
        _ clients: [NodeClient], _ ask: @escaping @Sendable (Int) async -> Finding
    ) async -> [Finding] {
        await withTaskGroup(of: (Int, Finding).self) { group in
            for index in clients.indices { group.addTask { (index, await ask(index)) } }
            var found: [(Int, Finding)] = []
            for await finding in group { found.append(finding) }
            return found.sorted { $0.0 < $1.0 }.map(\.1)
        }
    }

    private func status(of name: String, _ client: NodeClient) async -> Finding {
        var finding = Finding(name: name, url: client.publicURL)
        do {
            let status = try await client.getWithJSON(.status)
            guard status.network.hash == network else {
                finding.trouble = "a node of another network answers at \(client.publicURL)"
                return finding
            }
            finding.status = status
            if !status.ready { finding.trouble = status.notReadyBecause ?? "" }
        } catch {
            finding.trouble = "\(error)"
        }
        return finding
    }

    private func report(
        _ findings: [Finding], _ height: UInt64, agree: Bool, _ safety: NetworkSafety?
    ) {
        let members: [String: CanonicalJSON] = [
            "comparedHeight": .unsigned(height), "agree": .boolean(agree),
            "sameHead": .boolean(
                Set(findings.compactMap { $0.status?.headHash }).count == 1),
            "nodes": .array(
                findings.map { finding in
                    [
                        "name": .string(finding.name), "public": .string(finding.url),
                        "status": finding.status?.json ?? .null,
                        "trouble": finding.trouble.map { .string($0) } ?? .null,
                    ]
                }),
        ]
        Output.json(.object(members.merging(safety?.json ?? [:]) { _, new in new }))
    }

    private func print(_ findings: [Finding]) {
        let width = findings.map(\.name.count).max() ?? 0
        for finding in findings {
            let name = finding.name.padding(toLength: width, withPad: " ", startingAt: 0)
            guard let status = finding.status else {
                Output.line("\(name)  \(finding.trouble ?? "")")
                continue
            }
            let marks = [status.headHash, status.stateRoot].map { "\($0.hex.prefix(12))…" }
            Output.line(
                "\(name)  height \(status.height)  block \(marks[0])  state \(marks[1])"
                    + "  \(finding.url)/  \(finding.trouble.map { "not ready: \($0)" } ?? "ready")")
        }
    }
}
