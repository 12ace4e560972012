import ArgumentParser
import Testing

@testable import Commands

@Suite struct CommandNameTests {
    @Test func `each command's type has the name that users type`() {
        let commands = DRECCommand.configuration.subcommands
        #expect(commands.count > 30)
        for command in commands {
            let name = command._commandName.filter { $0 != "-" }
            #expect("\(command)".lowercased() == name + "command")
        }
    }
}
