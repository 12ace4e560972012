import Primitives

/// Prints each result of an import: a line for users, or an object for programs.
protocol RowPrinter {
    var isJSON: Bool { get }
}

extension RowPrinter {
    /// Only the form that is printed is computed.
    func row(
        _ text: @autoclosure () -> String, _ members: @autoclosure () -> [String: CanonicalJSON?]
    ) {
        if isJSON {
            Output.json(.object(members().compactMapValues { $0 }))
        } else {
            Output.line(text())
        }
    }
}
