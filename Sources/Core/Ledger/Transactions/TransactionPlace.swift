package import Primitives

/// Where a transaction became final.
package struct TransactionPlace: Hashable, Sendable {
    package let index: LogIndex
    package let height: Height

    package init(index: LogIndex, height: Height) {
        self.index = index
        self.height = height
    }
}
