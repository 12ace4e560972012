import Primitives

extension RowReport {
    /// Tells which D-RECs a transaction minted.
    package func issues(of receipt: FinalReceipt) {
        let issues = receipt.event("energyPlaced")?["issues"] as? [[String: Any]] ?? []
        for issue in issues {
            guard let range = DRECRange(issue.text("range")) else { continue }
            row(
                "minted \(range)  \(range.count) kWh  for \(issue.text("owner"))"
                    + "  (entry \(receipt.entry))",
                [
                    "status": "minted", "range": .string("\(range)"),
                    "kilowattHours": .unsigned(range.count),
                    "owner": .string(issue.text("owner")),
                    "entry": .unsigned(receipt.index.rawValue),
                ])
        }
    }
}
