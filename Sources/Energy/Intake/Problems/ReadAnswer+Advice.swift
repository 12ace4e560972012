extension [ReadAnswer] {
    /// A sentence that offers these answers, or nil if there are none. An empty value means that
    /// the choice should be left out.
    ///
    /// - Parameters:
    ///   - name: writes a choice, such as `--unit`.
    ///   - setting: writes a choice with its value, such as `--unit kWh`.
    package func advice(name: (ReadChoice) -> String, setting: (ReadAnswer) -> String) -> String? {
        guard !isEmpty else { return nil }
        let used: String = filter { $0.value != "" }.map(setting).joined(separator: " or ")
        guard let unwanted = first(where: { $0.value == "" }) else { return "Use \(used)." }
        let dropped: String = name(unwanted.choice)
        return used.isEmpty ? "Leave out \(dropped)." : "Use \(used), or leave out \(dropped)."
    }
}
