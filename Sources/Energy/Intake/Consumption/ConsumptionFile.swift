import Foundation
package import Localization
package import Primitives

/// The electricity that a buyer's sites consumed, from a file in any form that readings may have.
package struct ConsumptionFile: Sendable {
    /// The consumption of one period.
    package struct Row: Equatable, Sendable {
        package let line: Int
        package let start: Timestamp
        package let end: Timestamp
        package let wattHours: UInt64
        /// The part that other instruments cover.
        package let otherWattHours: UInt64

        var seconds: UInt64 { end.rawValue - start.rawValue }
    }

    /// A place of consumption.
    package struct Site: Equatable, Sendable {
        /// As first written; at most 200 bytes.
        package let name: String
        package let country: CountryCode
        /// The site's own emission factors, in mg per kWh.
        package let average: UInt64?
        package let residual: UInt64?
        /// Ascending, without overlap and not empty.
        package let rows: [Row]
        /// The zone that is named for it, and the midnights among its times with an offset.
        package var zone: Zone?
        package var midnights: Set<Int> = []
        /// The first offset of each written day, by its midnight on the wall clock.
        package var offsets: [Int: Int] = [:]
    }

    /// The site of a file that names none.
    package static let unnamedSite: String = "Site"
    static let siteLimit = 10_000
    static let rowLimit = 2_000_000
    private static let wattHourLimit: UInt128 = 500_000_000_000_000
    static let nameLimit = 200

    /// In the order of the file.
    package private(set) var sites: [Site] = []
    /// The assumptions that the user should check.
    package private(set) var notes: [Phrase] = []
    private var redundantRows: Int = 0

    /// - Parameters:
    ///   - options: their device names the site of a file without a column of sites.
    ///   - country: of the sites for which the file states none.
    /// - Throws: ``IntakeError``, also for the first invalid row.
    package init(
        _ table: TableFile, _ options: ReadOptions, country: CountryCode?
    ) throws(IntakeError) {
        var table = table
        do throws(IntakeError) {
            try options.check()
            table = try table.forConsumption(options)
            var columns = try ConsumptionColumns(table, options)
            if try columns.hasParallelMeters() { columns.read.meter = columns.meters }
            let file = try ReadFile(consumption: columns)
            let zones = try read(file, columns, country: country)
            guard !sites.isEmpty else { throw .unknownLayout(found: []) }
            notes = file.notes(on: columns, zones: Set(zones.values))
            addRowNotes()
            if case .feed = table.content, zones.isEmpty,
                let doubt = GreenButtonFeed.doubt(about: sites[0].rows[0], in: options.timeZone)
            {
                notes.append(doubt)
            }
        } catch {
            throw error.forConsumption(in: table)
        }
    }

    private mutating func addRowNotes() {
        let absurd: [Row] = sites.flatMap(\.rows.absurd).sorted { $0.wattHours > $1.wattHours }
        if let highest = absurd.first {
            notes.append(
                Phrase(
                    """
                    Check line {lines}: up to {energy} kWh are over 50 times the site's usual load.
                    """,
                    [
                        "lines": PhraseValue.abridged(absurd.map { String($0.line) }),
                        "energy": PhraseValue.number(highest.wattHours.thousandth),
                    ]))
        }
        if redundantRows > 0 {
            notes.append(
                Phrase(
                    "{count} row is left out: it repeats or adds up others.",
                    plural: "{count} rows are left out: they repeat or add up others.",
                    count: redundantRows))
        }
    }

    /// A site's name or a factor's source, on one line.
    static func name(_ text: String) throws(ValueProblem) -> String {
        var name = text
        if !text.utf8.allSatisfy({ (0x20..<0x7F).contains($0) }) {
            name = text.unicodeScalars
                .split { $0.properties.isWhitespace || $0.properties.generalCategory == .control }
                .map { String($0) }.joined(separator: " ")
        }
        guard !name.isEmpty else { throw ValueProblem(Phrase("no value")) }
        guard name.utf8.count <= nameLimit else {
            throw ValueProblem(
                Phrase(
                    "“{text}” is longer than {limit} bytes",
                    ["text": name.cell, "limit": nameLimit]
                ))
        }
        return name
    }

    /// - Returns: the zone of each site that has times without an offset.
    private mutating func read(
        _ file: ReadFile, _ columns: ConsumptionColumns, country: CountryCode?
    ) throws(IntakeError) -> [ExternalID: Zone] {
        let facts = try SiteFacts(file, columns)
        var reads = try ReadRows(file, batchSize: 10_000)
        var found = try Self.collect(&reads, of: file.table)
        var total: UInt128 = 0
        for id in file.series.keys {
            guard var unsorted = found.removeValue(forKey: id) else { continue }
            func covered(_ line: Int) -> UInt128 {
                (file.addedLines[line] ?? [line]).reduce(0) { $0 + (facts.covered[$1] ?? 0) }
            }
            if file.table.shapes.contains(where: \.padsWithZeros) {
                redundantRows += unsorted.removePadding()
            }
            redundantRows += unsorted.removeRedundant(covered: covered)
            let rows: [Row]
            do {
                rows = try unsorted.rows(covered: covered)
            } catch {
                if let question = file.repeatedSeries { throw .question(question) }
                try file.checkFlows(columns.flows, ofLines: unsorted.overlappingLines)
                throw .row(error, in: file.table)
            }
            total = rows.reduce(total) { $0 + UInt128($1.wattHours) }
            guard total <= Self.wattHourLimit else {
                throw file.table.unsuitable(
                    Phrase("The consumption is over 500 TWh: check its unit."))
            }
            if !columns.isChosen, !columns.isNamed, rows.followTheSun {
                throw .generation(
                    Phrase(
                        "The energy of “{site}” rises and falls with the sun.",
                        ["site": id.text.cell]), columns: columns.energyNames)
            }
            guard let country = facts.countries[id] ?? country else {
                throw file.table.unsuitable(
                    Phrase(
                        """
                        The site in line {line} has no country. Specify the country, or write it \
                        in a column “country”.
                        """, ["line": String(rows[0].line)]))
            }
            sites.append(
                Site(
                    name: id.text, country: country, average: facts.factors[.average]?[id],
                    residual: facts.factors[.residual]?[id], rows: rows,
                    zone: reads.localZones[id]?.isAssumed == true ? nil : reads.namedZones[id],
                    midnights: reads.midnights[id, default: []],
                    offsets: reads.offsets[id, default: [:]]))
        }
        return reads.localZones
    }

    private static func collect(
        _ reads: inout ReadRows, of table: TableFile
    ) throws(IntakeError) -> [ExternalID: SiteRows] {
        var found: [ExternalID: SiteRows] = [:]
        var ends: [ExternalID: Timestamp] = [:]
        while let batch = try reads.nextBatch() {
            for item in batch {
                let read = try item.mapError { IntakeError.row($0, in: table) }.get()
                let site = read.externalID
                found[site, default: SiteRows()].add(read)
                // A wrong zone would match the night's consumption with the sun. The question comes
                // first, because without a zone the end of summer time looks like an overlap.
                guard reads.localZones[site]?.isAssumed == true,
                    let start = read.start ?? ends.updateValue(read.end, forKey: site),
                    start < read.end, read.end.rawValue - start.rawValue < SeriesShape.longRow
                else { continue }
                throw .ask(
                    Phrase(
                        """
                        The times of “{site}” have no offset. Specify their time zone, such as \
                        Africa/Nairobi or UTC, or write each site's in a column “timezone”.
                        """, ["site": site.text.cell]), remedy: .set(.timeZone))
            }
        }
        return found
    }
}
