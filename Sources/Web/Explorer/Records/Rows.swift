import Ledger
import LedgerSchema
import Localization
import Markup
import Primitives
import Wire

/// Tables that several pages show.
enum Rows {
    static func blocks(_ records: [BlockRecord]) -> HTML {
        HTML.feed(
            records.map { record in
                let height = record.height
                let count = TransactionRecord.list.count(record.transactionCount)
                let name = tr("Block {number}", ["number": height.rawValue])
                let time = Timestamp(record.header.timeMilliseconds / 1_000)
                return HTML.event(
                    .check, .empty,
                    "<strong>\(HTML.link("/blocks/\(height)", name))</strong>",
                    HTML(count), HTML.ago(time))
            })
    }

    static func reads(_ records: [ReadRecord]) -> HTML {
        HTML.table(
            tr("Newest first, in UTC"),
            [.text(tr("From")), .text(tr("Until")), .number("kWh"), .text(tr("Ledger entry"))],
            records.map { read in
                [
                    HTML.minute(read.window.start), HTML.minute(read.window.end),
                    HTML(Words.kilowattHours(read.window.energy.rawValue)),
                    HTML.link(entry: read.entry, row: read.row),
                ]
            })
    }
}
