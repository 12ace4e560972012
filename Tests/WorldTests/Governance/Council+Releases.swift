import Foundation

extension Council {
    /// Signs a package that has its name as its content.
    func sign(package name: String, by members: some Sequence<String>) throws {
        try world.write(name, [name])
        for member in members { try demand("release sign @\(name)", as: member) }
    }

    /// Whether an operator who checks the package is told to install it.
    func installs(_ name: String) throws -> Bool {
        let node = "--public http://127.0.0.1:\(world.port)"
        let outcome = try world.execute("release check @\(name) --yes \(node)")
        guard [0, 1].contains(outcome.code) else { throw WorldError(outcome.text) }
        return outcome.isAccepted
    }
}
