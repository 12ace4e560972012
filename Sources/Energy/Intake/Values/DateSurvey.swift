import Localization

/// Whether the day or the month comes first, which often only some of a file's dates show.
struct DateSurvey {
    private var orders: Set<DateOrder> = []
    /// One that can be read both ways.
    private var open: String?

    var isOpen: Bool { open != nil && orders.isEmpty }

    /// Nil unless the dates show one order and no other.
    var shownOrder: DateOrder? { orders.count == 1 ? orders.first : nil }

    mutating func add(_ text: String) {
        // A weekday may come first.
        let date = text.utf8.drop { !DecimalText.isDigit($0) }
        guard date.prefix(5).contains(where: { $0 == 0x2F || $0 == 0x2D }),
            let time = LooseTime(text, order: nil)
        else { return }
        if let order = time.shownOrder { orders.insert(order) }
        if case .open = time.date { open = text }
    }

    /// Nil where no date needs one.
    ///
    /// - Throws: ``IntakeError/question(_:)``.
    func order(unless given: DateOrder?) throws(IntakeError) -> DateOrder? {
        guard given == nil, let open else { return given }
        if let shownOrder { return shownOrder }
        throw .ask(
            Phrase("“{text}” can have the day or the month first.", ["text": open.cell]),
            remedy: .set(.dates, to: "dmy", "mdy"))
    }
}
