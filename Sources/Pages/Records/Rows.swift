import Catalogue
import Ledger
import Markup
import Primitives
import Wire

/// Tables that several pages show.
enum Rows {
    static func blocks(_ records: [BlockRecord]) -> HTML {
        HTML.feed(
            records.map { record in
                let height = record.height
                let count = Digits.count(record.transactionCount, "transaction", "transactions")
                let name: HTML = "Block \(grouped: height.rawValue)"
                let time = Timestamp(record.header.timeMilliseconds / 1_000)
                return HTML.event(
                    .check, .empty,
                    "<strong>\(HTML.link("/blocks/\(height)", name))</strong>",
                    HTML(count), HTML.ago(time))
            })
    }

    static func reads(_ records: [ReadRecord]) -> HTML {
        HTML.table(
            "Newest first, in UTC",
            [.text("From"), .text("Until"), .number("kWh"), .text("Ledger entry")],
            records.map { read in
                [
                    HTML.minute(read.window.start), HTML.minute(read.window.end),
                    HTML(Words.kilowattHours(read.window.energy.rawValue)),
                    "\(HTML.link(entry: read.entry)), row \(read.row)",
                ]
            })
    }
}
