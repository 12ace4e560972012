extension ProtoWithdrawReads {
    /// All of its rows, by the entries that placed them.
    package var parts: [ProtoPlacedRows] {
        var first: ProtoPlacedRows = ProtoPlacedRows()
        first.entry = entry
        first.rows = rows
        return [first] + later
    }
}
