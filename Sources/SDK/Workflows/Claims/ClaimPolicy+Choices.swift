package import Claims
import Client
import Foundation
import Intake
import LedgerSchema
import Localization
import Primitives

extension ClaimPolicy {
    /// `annual`, `re100` and `hourly`.
    package static let builtIn: [ClaimPolicy] = {
        var (re100, hourly) = (ClaimPolicy(name: "re100"), ClaimPolicy(name: "hourly"))
        (re100.maxPlantYears, hourly.maxPlantYears, hourly.offGrid) = (15, 15, false)
        re100.markets.append(ClaimScope.market(of: "DEU").sorted())
        return [ClaimPolicy(name: "annual"), re100, hourly]
    }()

    /// Reads a buyer's own policy: JSON with the members that differ from `annual`.
    package init(file bytes: [UInt8]) throws {
        func invalid(_ reason: String) -> ClientFailure {
            .refused(
                Phrase(
                    "The policy file is not valid: {reason}.", ["reason": PhraseValue.user(reason)])
            )
        }
        let usual: [String: CanonicalJSON] =
            try ClaimPolicy(name: "custom").canonicalJSON().object ?? [:]
        let isWide: Bool = bytes.starts(with: [0xFF, 0xFE]) || bytes.starts(with: [0xFE, 0xFF])
        let text: String = String(data: Data(bytes), encoding: isWide ? .utf16 : .utf8) ?? ""
        guard
            let given = try? CanonicalJSON(
                parsing: Array(text.trimmingPrefix("\u{FEFF}").utf8), limit: 65_536
            ).object
        else {
            throw invalid("it must be a JSON object")
        }
        for (name, value) in given {
            let one: [UInt8] = CanonicalJSON.object(usual.merging([name: value]) { $1 })
                .canonicalBytes
            guard usual[name] != nil || ["maxPlantYears", "minGrade"].contains(name),
                (try? JSONDecoder().decode(Self.self, from: Data(one))) != nil
            else {
                throw invalid("\(name) is unknown, or has the wrong type")
            }
        }
        self = try JSONDecoder().decode(
            Self.self, from: Data(CanonicalJSON.object(usual.merging(given) { $1 }).canonicalBytes))
        guard maxPlantYears != 0 else { throw invalid("maxPlantYears must be at least 1") }
        if let violation { throw invalid(violation) }
        if let code = markets.joined().first(where: { Country.named($0)?.code.description != $0 }) {
            throw invalid("\(code) is not a country's code")
        }
        guard isBuiltIn || !Self.builtIn.contains(where: { $0.name == name.lowercased() }) else {
            throw invalid("\(name) is the name of another policy")
        }
    }

    /// Any built-in policy may be combined with a minimum grade.
    package var isBuiltIn: Bool {
        var ungraded: ClaimPolicy = self
        ungraded.minGrade = nil
        return Self.builtIn.contains(ungraded)
    }
}
