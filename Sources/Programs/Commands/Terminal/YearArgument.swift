import ArgumentParser
import Primitives

/// A calendar year from 1970 on.
struct YearArgument: ExpressibleByArgument, CustomStringConvertible {
    let value: UInt32

    init?(argument: String) {
        guard argument.utf8.count == 4, let year = UInt64(decimal: argument), year >= 1970 else {
            return nil
        }
        value = UInt32(year)
    }

    var description: String { String(value) }
}
