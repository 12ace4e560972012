import Mutations

/// Two operations at once, over lines that break: the first waits with its submission until the
/// second has ended. Whoever does not learn its result repeats the request with the same key.
final class Race {
    /// The answers to the first and the second operation, and all that the network shows then.
    private struct Ending: Equatable {
        let isDone: [Bool]
        let state: [String]
    }

    let scene: Scene
    /// Has clients send single transactions, as under rules 10.
    var hidesOperations = false
    private var undisturbed: [[String]: Ending] = [:]

    init(_ scene: Scene) { self.scene = scene }

    /// - Parameter breaks: of the two lines; nil for one that holds.
    /// - Returns: the broken properties.
    func faults(_ first: String, _ second: String, breaks: [FaultyLine.Break?]) async throws
        -> [String]
    {
        let calls = [first, second].enumerated().map { place, line in
            Call(line, scene.names.merging(["n": "\(place + 1)", "spare": "\(place + 6)"]) { $1 })
        }
        var faults: [String] = []
        let (answers, ending) = try await scene.copy { copy in
            let answers = try await run(calls, breaks, on: copy)
            let size = try await copy.logSize()
            for (call, answer) in zip(calls, answers) where answer.isDone {
                let again = try await run(call, on: copy, over: line(to: copy, nil))
                if again != answer { faults.append("\(call): \(answer), but then \(again)") }
            }
            if try await copy.logSize() > size { faults.append("a repetition recorded more") }
            return (answers, Ending(isDone: answers.map(\.isDone), state: try await copy.observe()))
        }
        let expected = try await self.ending(of: calls, order: [1, 0])
        if ending != expected, try await ending != self.ending(of: calls, order: [0, 1]) {
            let changes = ending.state.difference(from: expected.state)
            faults.append("no order ends like this: \(answers), \(Array(changes))")
        }
        return faults.map { "\(calls), \(breaks): \($0)" }
    }

    static func fault(_ dice: inout SmallRandom) -> FaultyLine.Break? {
        let countsOnlySubmissions = dice.below(3) > 0
        let fault = FaultyLine.Break(
            after: Int(countsOnlySubmissions ? dice.below(3) / 2 : dice.below(24)),
            countsOnlySubmissions: countsOnlySubmissions, losesOnlyResponse: dice.below(2) == 0)
        return dice.below(4) == 0 ? nil : fault
    }

    private func line(to copy: Scene.Copy, _ fault: FaultyLine.Break?, holds: Bool = false)
        -> FaultyLine
    {
        FaultyLine(to: copy.port, holds: holds, fault, hidesOperations: hidesOperations)
    }

    private func run(_ calls: [Call], _ breaks: [FaultyLine.Break?], on copy: Scene.Copy)
        async throws -> [Call.Answer]
    {
        let held = line(to: copy, breaks[0], holds: true)
        async let waiting = held.run { [call = calls[0]] in try await copy.run(call, port: $0) }
        let second = try await held.whileHeld {
            let answer = try await run(calls[1], on: copy, over: line(to: copy, breaks[1]))
            return try await finish(calls[1], after: answer, on: copy)
        }
        return [try await finish(calls[0], after: await waiting, on: copy), second]
    }

    private func run(_ call: Call, on copy: Scene.Copy, over line: FaultyLine) async throws
        -> Call.Answer
    {
        try await line.run { try await copy.run(call, port: $0) }
    }

    private func finish(_ call: Call, after answer: Call.Answer, on copy: Scene.Copy) async throws
        -> Call.Answer
    {
        guard case .unknown = answer else { return answer }
        return try await run(call, on: copy, over: line(to: copy, nil))
    }

    /// The end of one operation after the other, without any fault.
    private func ending(of calls: [Call], order: [Int]) async throws -> Ending {
        let key = calls.map(\.description) + ["\(order)"]
        if let known = undisturbed[key] { return known }
        let ending = try await scene.copy { copy in
            var isDone = [false, false]
            for place in order {
                let size = try await copy.logSize()
                let answer = try await copy.run(calls[place])
                isDone[place] = answer.isDone
                let hasRecorded = try await copy.logSize() > size
                guard place != order[0] || answer.isDone && hasRecorded else {
                    throw WorldError("the sample does nothing: \(calls[place]): \(answer)")
                }
                guard answer.isDone || !hasRecorded else {
                    throw WorldError("a refusal has left entries: \(calls[place]): \(answer)")
                }
            }
            return Ending(isDone: isDone, state: try await copy.observe())
        }
        undisturbed[key] = ending
        return ending
    }
}
