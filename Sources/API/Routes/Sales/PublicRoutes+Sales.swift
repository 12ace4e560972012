import Catalogue
import Gateway

extension PublicRoutes {
    /// The public side of documents and sales. Prices and contents are not on the chain.
    func addSales(to table: inout RouteTable) {
        table.list(DocumentRecord.self, "Documents without their contents, newest first.")
        table.item(DocumentRecord.self, "A document's author and readers.", called: "document")
        table.list(SaleRecord.self, "Sales through escrow, newest first.")
        table.item(SaleRecord.self, "A sale through escrow.", called: "sale")
    }
}
