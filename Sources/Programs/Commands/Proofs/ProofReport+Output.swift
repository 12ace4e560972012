import Primitives
import Verifier

extension ProofReport {
    /// Tells people.
    func tell() {
        for line in lines {
            let mark =
                switch line.verdict {
                case .holds: "holds"
                case .fails: "FAILS"
                case .unchecked: "-"
                case .notAsked: "not asked"
                }
            Output.line(ProofReport.columns(line.step.rawValue, mark, line.detail))
        }
        Output.line("")
        Output.line(ProofReport.columns("Included", isIncluded ? "yes" : "no", ""))
        Output.line(ProofReport.columns("Final", isFinal ? "yes" : "no", ""))
        Output.line(ProofReport.columns("Current", moment ?? "no", ""))
        Output.line(ProofReport.columns("Witnessed", "by \(witnesses)", "the log's entries"))
        Output.line("")
        statement?.tell()
        if !isDisclosureProved {
            Output.line("The disclosed profile fields do not match the registered ones.\n")
        } else if holds, !disclosed.isEmpty {
            Output.line("Disclosed profile fields")
            for field in disclosed { Output.line("  \(field.name): \(field.value)") }
            Output.line("")
        }
    }

    /// What the state says is as of a block. Of a device it says what one revision is.
    private var moment: String? {
        current.map { block in
            let moment = "as of block \(block.height), \(block.time)"
            guard let device = statement?.device else { return moment }
            let isAhead = device.effective > block.time ? ", not in force then" : ""
            return "this revision \(moment)\(isAhead); later revisions were not searched for"
        }
    }

    private static func columns(_ first: String, _ second: String, _ third: String) -> String {
        let head = first.padding(to: 12) + second
        return third.isEmpty ? head : head.padding(to: 23) + third
    }

    var json: CanonicalJSON {
        [
            "inPage": .boolean(isInPage),
            "steps": .array(
                lines.map {
                    [
                        "step": .string($0.step.rawValue),
                        "verdict": .string($0.verdict.rawValue), "detail": .string($0.detail),
                    ]
                }),
            "levels": [
                "included": .boolean(isIncluded), "final": .boolean(isFinal),
                "current": current.map {
                    [
                        "height": .unsigned($0.height), "time": .string($0.time.description),
                    ]
                } ?? .null,
                "witnessed": .integer(Int64(witnesses)),
            ],
            "statement": statement?.json ?? .null,
            "disclosed": .array(
                (holds ? disclosed : []).map {
                    ["name": .string($0.name), "value": .string($0.value)]
                }),
        ]
    }
}
