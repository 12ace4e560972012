import Foundation
import Intake
import NIOHTTP1
import Primitives
import Testing

/// Watt-hours by their period, written as `start/end`.
typealias Readings = [String: Int]

/// Commands and public routes.
extension TestMember {
    /// Runs a command that must succeed. `@name` stands for a file in the member's folder.
    ///
    /// - Parameter more: further arguments, which may contain blanks.
    @discardableResult
    func drec(_ line: String, _ more: [String] = [], as account: TestAccount) async throws -> String
    {
        try await clock.run(words(line, as: account, port: running.port) + more)
    }

    func words(_ line: String, as account: TestAccount, port: Int) -> [String] {
        let node = "http://127.0.0.1:\(port)"
        let signing = "--key @\(account.id).key --account \(account.id)"
        return "\(line) \(signing) --public \(node) --member \(node)".split(separator: " ")
            .map { String($0).replacing("@", with: folder + "/") }
    }

    func write(_ text: String, to name: String) throws {
        try text.write(toFile: "\(folder)/\(name)", atomically: false, encoding: .utf8)
    }

    /// - Returns: the device's number, such as `D3`.
    @discardableResult
    func addDevice(
        _ name: String, of owner: TestAccount = .owner, kilowatts: Double = 5,
        _ options: String = ""
    ) async throws -> String {
        let output = try await drec(
            "device register --capacity-kw \(kilowatts) --country KEN --commissioned 2021-03-01 "
                + "--latitude -1.28 --longitude 36.82 --accept-doubts \(options)",
            ["--external-id", name], as: owner)
        return String(try #require(output.firstMatch(of: /D\d+/)).output)
    }

    /// Registers a device whose profile holds its name, and which can therefore be erased.
    func importDevice(_ name: String, of owner: TestAccount = .owner) async throws -> String {
        try write(Self.deviceTable(name), to: "devices.csv")
        let output = try await drec("device import @devices.csv", as: owner)
        return String(try #require(output.firstMatch(of: /D\d+/)).output)
    }

    static func deviceTable(_ name: String) -> String {
        "externalId,countryCode,latitude,longitude,capacity,commissioningDate\n"
            + "\(name),KEN,-1.28,36.8,5,2021-01-01\n"
    }

    /// A table with one day of one device.
    static func table(_ day: LocalDay, kilowattHours: Int, of device: String = "roof") -> String {
        "device,start,end,wh\n\(device),\(day),\(day.advanced(by: 1)),\(kilowattHours * 1_000)\n"
    }

    func submit(_ table: String, as owner: TestAccount = .owner) async throws {
        try write(table, to: "readings.csv")
        try await drec("readings submit @readings.csv", as: owner)
    }

    /// Issues certificates for yesterday's energy of the owner's roof.
    func generate(_ kilowattHours: Int, for owner: TestAccount = .owner) async throws {
        try await submit(Self.table(ago(1), kilowattHours: kilowattHours), as: owner)
    }

    /// The items of a public list, over all its pages.
    func items(_ path: String) async throws -> [[String: Any]] {
        var items: [[String: Any]] = []
        var cursor = ""
        while true {
            let target = "\(path)\(path.contains("?") ? "&" : "?")limit=200\(cursor)"
            let page = try await Reply(.GET, target, port: running.port).json()
            items += try #require(page["items"] as? [[String: Any]], "\(page)")
            guard let next = page["next"] as? String else { return items }
            cursor = "&cursor=\(next)"
        }
    }

    /// One number of each item of a public list.
    func numbers(_ name: String, in path: String) async throws -> [Int] {
        try await items(path).map { try #require($0[name] as? Int, "\($0)") }
    }

    func readings(of device: String) async throws -> Readings {
        try await items("/v1/devices/\(device)/reads").reduce(into: [:]) { readings, item in
            let period = "\(item["start"] ?? "")/\(item["end"] ?? "")"
            readings[period, default: 0] += try #require(item["wattHours"] as? Int)
        }
    }

    /// The kWh of an account's active certificates.
    func balance(of account: TestAccount) async throws -> Int {
        try await numbers("kilowattHours", in: "/v1/lots?owner=\(account.id)&status=active")
            .reduce(0, +)
    }

    /// The kWh of all redemptions, the smallest first.
    func redemptions() async throws -> [Int] {
        try await numbers("kilowattHours", in: "/v1/redemptions").sorted()
    }
}
