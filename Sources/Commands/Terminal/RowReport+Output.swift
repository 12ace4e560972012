import Client
import Primitives

extension RowReport {
    /// To standard output: a line for people, or one JSON object a line.
    init(isJSON: Bool) {
        self = isJSON ? RowReport(object: Output.json) : RowReport(line: Output.line)
    }
}
