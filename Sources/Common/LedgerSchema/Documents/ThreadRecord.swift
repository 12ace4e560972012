/// A thread's documents, oldest first, and the sales that its requests opened.
package struct ThreadRecord: Described {
    package let documents: [DocumentRecord]
    package let sales: [SaleRecord]

    package init(documents: [DocumentRecord], sales: [SaleRecord]) {
        self.documents = documents
        self.sales = sales
    }

    package static let fields: Fields<ThreadRecord> = Fields("Thread") {
        Field("documents", "Documents", .list(.record(DocumentRecord.fields))) { $0.documents }
        Field("sales", "Sales", .list(.record(SaleRecord.fields))) { $0.sales }
    }
}
