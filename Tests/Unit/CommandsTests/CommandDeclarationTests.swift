import Testing

@testable import ArgumentParser
@testable import Commands

private protocol AnyOptionGroup {
    var options: any ParsableArguments.Type { get }
}

extension OptionGroup: AnyOptionGroup {
    fileprivate var options: any ParsableArguments.Type { Value.self }
}

@Suite struct CommandDeclarationTests {
    /// The parser makes these checks by itself only in a plain `swift build`.
    @Test func `the parser accepts the declarations of every command and option group`() throws {
        var pending: [any ParsableCommand.Type] = [DRECCommand.self]
        var count = 0
        while let command = pending.popLast() {
            try validate(command)
            pending += command.configuration.subcommands
            count += 1
        }
        #expect(count > 150)
    }

    @Test func `a name that occurs twice is found`() {
        struct Twice: ParsableArguments {
            @OptionGroup var node: NodeOptions
            @Flag var json = false
        }
        #expect(throws: (any Error).self) { try validate(Twice.self) }
    }

    private func validate(_ type: any ParsableArguments.Type) throws {
        try type._validate(parent: nil)
        for child in Mirror(reflecting: type.init()).children {
            if let group = child.value as? any AnyOptionGroup { try validate(group.options) }
        }
    }

    @Test func `each command's type has the name that users type`() {
        let commands = DRECCommand.configuration.subcommands
        #expect(commands.count > 30)
        for command in commands {
            let name = command._commandName.filter { $0 != "-" }
            #expect("\(command)".lowercased() == name + "command")
        }
    }
}
