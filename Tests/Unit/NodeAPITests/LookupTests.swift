import LedgerSchema
import Testing

@testable import NodeAPI

@Suite("Lists of named records")
struct LookupTests {
    @Test(arguments: [
        (100, 2, [[3, 5], [7, 9], [1]]), (10, 200, [[3, 5], [7, 9], [1]]),
        (3, 200, [[3], [], [5], [7], [9], [1]]), (100, 200, [[3, 5, 7, 9, 1]]),
    ])
    func `a page ends at its limit or its budget`(budget: Int, limit: Int, expected: [[Int]])
        async throws
    {
        let source = ListSource<Int>.lookup("odd", [3, 4, 5, 7, 9, 1], budget: budget) {
            ($0.isMultiple(of: 2) ? nil : $0, $0)
        }
        var (pages, cursor): ([[Int]], String?) = ([], nil)
        repeat {
            let page = try await source.page(cursor, limit)
            pages.append(page.items)
            cursor = page.next
        } while cursor != nil && pages.count < 10
        #expect(pages == expected)
        await #expect(throws: Problem.self) { try await source.page("7", limit) }
    }
}
