import Foundation
import Primitives
import Testing

@Suite("Words for a shell")
struct ShellWordTests {
    @Test(
        "A shell reads the word as its text",
        arguments: ["plain", "it's $HOME", "a'\u{301} b'\u{301}", "\u{600}' \u{600}'"])
    func readByShell(text: String) throws {
        let output = Pipe()
        let shell = Process()
        shell.executableURL = URL(filePath: "/bin/sh")
        shell.arguments = ["-c", "printf '[%s]' " + text.shellWord]
        shell.standardOutput = output
        try shell.run()
        let printed = output.fileHandleForReading.readDataToEndOfFile()
        shell.waitUntilExit()
        #expect(Array(printed) == Array("[\(text)]".utf8))
    }
}
