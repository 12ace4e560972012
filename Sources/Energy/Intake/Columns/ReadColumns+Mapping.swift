/// Combines the roles that the user gave to columns with those that are detected.
extension ReadColumns {
    /// - Parameter head: the first records of the table.
    init(_ head: [TableRecord], of table: TableFile, _ options: ReadOptions) throws(IntakeError) {
        // A title may stand above, a second table does not.
        if options.columns.isEmpty, options.only.isEmpty {
            for record in head.prefix(20) {
                guard var own = try ReadColumns(own: record) else { continue }
                try own.findClient(options)
                if own.device == nil { own.device = try options.column(as: .device) }
                self = own
                return
            }
        }
        guard let sample = TableHead(head, of: table) else {
            if let number = TableHead.dayNumber(in: head) { throw .dayNumbers(number) }
            throw .unknownLayout(found: head.first?.fields.map(\.trimmed) ?? [])
        }
        var options = options
        options.roles = options.roles.filter { sample.columns.indices.contains($0.key) }
        try self.init(sample, options: options)
    }

    mutating func findClient(_ options: ReadOptions) throws(IntakeError) {
        guard options.readsClients else { return }
        client =
            try options.column(as: .client)
            ?? names.indices.first {
                options.roles[$0] == nil && ColumnRole.clientNames.contains(names[$0].nameKey)
            }
    }

    /// Replaces detected times by the columns that the user chose.
    mutating func assignTimes(_ options: ReadOptions) throws(IntakeError) {
        let clock = try options.column(as: .clock)
        let last = try options.column(as: .end)
        if let first = try options.column(as: .start), first != start?.column {
            start = Time(column: first)
            if end?.column == first || end?.clock != nil || end?.half != nil { end = nil }
        }
        if let clock, clock != start?.clock {
            start?.clock = clock
            start?.isNumbered = false
        }
        if try options.column(as: .start) != nil {
            isNamedStart = true
            isNamedEnd = false
        }
        if let last, last == start?.column {
            (end, isStampedAtEnd) = (nil, true)
        } else if let last {
            end = Time(column: last)
        }
        hasWindows = end != nil
    }

    /// The role of a column that readings are made from; nil for any other.
    func role(of column: Int) -> ColumnRole? {
        if energies.contains(where: { $0.column == column }) { return .generation }
        let roles: [(Int?, ColumnRole)] = [
            (device, .device), (client, .client), (start?.column, isStampedAtEnd ? .end : .start),
            (end?.column, .end), (start?.clock, .clock), (end?.clock, .clock), (unit, .detail),
            (kind, .detail), (zone, .detail),
        ]
        return (roles + conditions.map { ($0.column, .detail) }).first { $0.0 == column }?.1
    }
}

extension TableFile {
    /// The first records that are not blank; at least one.
    func head() throws(IntakeError) -> [TableRecord] {
        var records = try records()
        var head: [TableRecord] = []
        var firstProblem: RowProblem?
        while head.count < TableHead.limit, let found = try records.next() {
            for result in found {
                switch result {
                case .success(let record): if !record.isEmpty { head.append(record) }
                case .failure(let problem): firstProblem = firstProblem ?? problem
                }
            }
        }
        if let firstProblem, firstProblem.line < head.first?.line ?? .max {
            throw .brokenHeader(firstProblem)
        }
        guard !head.isEmpty else { throw .empty }
        return head
    }
}
