import Foundation
import Testing

/// Renders the sample's pages, and saves them for inspection if `PAGES_OUT` names a directory.
@Suite("The sample's pages can be written out")
struct SampleFilesTests {
    private static let directory = ProcessInfo.processInfo.environment["PAGES_OUT"]

    @Test("Every page has a body to save")
    func write() async throws {
        let gateway = try MemoryGateway.sample()
        for path in samplePaths + ["/style.css", "/nowhere", "/search?q=hello"] {
            let page = try await fetch(path, from: gateway)
            #expect(!page.body.isEmpty, "\(path)")
            guard let directory = Self.directory.map({ URL(filePath: $0) }) else { continue }
            let name = path.prefix(40).map { $0.isLetter || $0.isNumber ? $0 : "_" }
            let body = page.body.replacing(
                try Regex("/style.css[?]v=[0-9a-f]+"), with: "style.css")
            let file = path == "/style.css" ? String(path.dropFirst()) : String(name) + ".html"
            try Data(body.utf8).write(to: directory.appending(path: file))
        }
    }
}
