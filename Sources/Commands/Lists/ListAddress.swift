import ArgumentParser
import Client
import Foundation
import Primitives

/// The path of a list with its filters, by the names that the public endpoint gives them.
struct ListAddress {
    private let path: String
    private var filters: [String] = []

    init(_ path: String) { self.path = path }

    /// Adds a filter, if it is asked for.
    mutating func add(_ name: String, _ value: (some CustomStringConvertible)?) {
        guard let value else { return }
        let text = value.description.addingPercentEncoding(
            withAllowedCharacters: ListAddress.unreserved)
        filters.append("\(name)=\(text ?? "")")
    }

    /// As it is asked of a node.
    var text: String {
        filters.isEmpty ? path : path + "?" + filters.joined(separator: "&")
    }

    /// RFC 3986 §2.3.
    private static let unreserved = CharacterSet(
        charactersIn: "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-._~")
}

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

/// A calendar month from 1970 on, `2021-11`.
struct MonthArgument: ExpressibleByArgument, CustomStringConvertible {
    let description: String

    init?(argument: String) {
        guard argument.utf8.count == 7, Moment(argument: argument + "-01") != nil else {
            return nil
        }
        description = argument
    }
}
