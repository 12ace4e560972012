import Client
import Foundation
import GRDB
import Intake
import NIOHTTP1
import PortalCore
import Primitives
import Testing

@testable import PortalImports

/// A row as MicroPowerManager sends it.
private func payment(
    _ id: some CustomStringConvertible, _ device: String, _ day: some CustomStringConvertible,
    _ more: [String: String] = [:]
) -> [String: String] {
    more.merging([
        "payment_external_id": "\(id)", "paid_at": "\(day) 10:00:00.000Z", "amount": "1500",
        "currency": "KES", "account_origin": "installations", "account_external_id": device,
        "purpose": "Paygo Payment",
    ]) { $1 }
}

private func paidPeriod(from day: LocalDay, days: Int) -> String {
    "\(day)T10:00:00Z/\(day.advanced(by: days))T10:00:00Z"
}

private func paidPeriods(_ days: [Range<Int>], after first: LocalDay) -> [String] {
    days.map { paidPeriod(from: first.advanced(by: $0.lowerBound), days: $0.count) }
}

extension TestMember {
    fileprivate func addLantern(_ name: String) async throws -> String {
        try await addDevice(name, kilowatts: 0.05, "--source payment-event")
    }

    /// Records a payment for SHS-1 by command, so that the portal does not know it.
    fileprivate func submitPayment(on day: LocalDay, days: Int) async throws {
        try await submit("device,paidAt,paidDays\nSHS-1,\(day)T10:00Z,\(days)\n")
    }

    /// The entry of a device's first reading, and its channel.
    fileprivate func firstEntry(of device: String) async throws -> (number: Int, channel: String) {
        let number = try await numbers("entry", in: "/v1/devices/\(device)/reads")[0]
        let entry = try await Reply(.GET, "/v1/entries/\(number)", port: running.port).json()
        return (number, try #require(entry["channel"] as? String))
    }
}

/// Payments that an inbox receives.
extension RoutineTests {
    @Test
    func `payments equal a file, and can be repeated, late or reverted`() async throws {
        try await TestMember.run { member in
            let ago = member.ago
            let inbox = try await member.addInbox("payments")
            let device = try await member.addLantern("SHS-1")
            let twin = try await member.addLantern("SHS-2")
            let first = payment(1, "SHS-1", ago(60), ["days_active": "14"])
            try await member.submit(
                "device,paidAt,paidDays\nSHS-2,\(ago(60))T10:00Z,14\nSHS-2,\(ago(50))T10:00Z,7\n")
            for _ in 1...2 {
                let refused = try await inbox.pay(
                    first, payment(2, "shs-1", ago(50)), payment(3, "SHS-1", ago(2)),
                    payment(4, "SHS-1", ago(101)),
                    payment(5, "SHS-1", ago(30), ["reverted_at": "\(ago(29))"]),
                    payment(6, "SHS-1", "May"))
                #expect(refused == 1)
                #expect(try await inbox.text().contains("row 6: paid_at"))
                #expect(try await member.readings(of: device) == member.readings(of: twin))
            }
            let entry = try await member.firstEntry(of: device)
            #expect(try await entry.channel == member.firstEntry(of: twin).channel)

            try await inbox.pay(payment(7, "SHS-1", ago(46)), payment(5, "SHS-1", ago(30)))
            #expect(try await inbox.press("days", ["days": "3"]).contains("Active"))
            try await member.pass(days: 1)
            let periods = [(61, 10), (51, 7), (44, 4), (3, 3)].map {
                paidPeriod(from: ago($0), days: $1)
            }
            #expect(try await member.readings(of: device).keys.sorted() == periods)

            try await inbox.pay(first.merging(["reverted_at": "\(member.today)"]) { $1 })
            #expect(try await inbox.text().contains("1 reading from"))
            let overstated = try #require(try await member.readings(of: device)[periods[0]])
            #expect(
                try await inbox.text("/findings").contains(
                    "Overstated \(Double(overstated) / 1_000)"))
            let news = try await member.user(.owner).text("/my/notifications")
            #expect(news.contains("Inbox has changed readings"))
            try await member.drec("readings withdraw \(entry.number) --yes", as: .owner)
            try await inbox.pay(payment(8, "SHS-1", ago(1)))
            #expect(try await member.readings(of: device).keys.sorted() == Array(periods[2...]))
        }
    }

    @Test
    func `payments wait 35 days for their device`() async throws {
        try await TestMember.run { member in
            let user = try member.user(.owner)
            let inbox = try await member.addInbox("payments")
            #expect(try await inbox.sender.post("/v1/in/payments", #"{"data": ["#).status == 400)
            let form = try await user.post(
                "/my/sources", ["vendor": "inbox:payments", "name": "New", "days": ""])
            #expect(form.status == 422 && form.text.contains("Enter 1 to 366 days"))
            let day = member.ago(20)
            try await inbox.pay(
                payment(1, "Soon", day), payment(2, "Never", day), payment(3, "roof", day))
            #expect(try await inbox.text().contains("roof This device has a meter"))
            #expect(
                try await user.text("/my/notifications").contains(
                    "Inbox has payments without a device"))
            let device = try await member.addLantern("Soon")
            try await member.pass(days: 34)
            #expect(try await inbox.press("fetch").contains("Never No device has this name"))
            #expect(
                try await Array(member.readings(of: device).keys) == [
                    paidPeriod(from: day, days: 7)
                ])
            try await member.pass(days: 2)
            let text = try await inbox.text()
            #expect(text.contains("Payments 1 Devices 1"))
            #expect(!text.contains("Never"))
        }
    }

    /// The days of a paid period of ten that a file also records, and the resulting readings.
    private static let overlaps = [(0..<3, [0..<3, 3..<10]), (7..<10, [0..<7, 7..<10])]

    @Test(arguments: overlaps + [(4..<6, [0..<4, 4..<6, 6..<10]), (0..<10, [0..<10])])
    func `a refused payment later records the days that still have no reading`(
        filed: Range<Int>, expected: [Range<Int>]
    ) async throws {
        try await TestMember.run { member in
            let first = member.ago(30)
            let inbox = try await member.addInbox("payments")
            let device = try await member.addLantern("SHS-1")
            try await member.drec("device suspend \(device) --reason other", as: .initiative)
            try await inbox.pay(payment(1, "SHS-1", first, ["days_active": "10"]))
            try await member.pass(days: 2)
            #expect(try await member.readings(of: device).isEmpty)
            #expect(try await member.store.findings(of: inbox.id, where: "TRUE").count == 1)
            #expect(try await member.notices(.sourceRefused, of: .owner).count == 1)

            try await member.drec("device reinstate \(device)", as: .initiative)
            try await member.submitPayment(
                on: first.advanced(by: filed.lowerBound), days: filed.count)
            try await member.pass(days: 2)
            #expect(
                try await member.readings(of: device).keys.sorted()
                    == paidPeriods(expected, after: first))
            #expect(try await member.store.findings(of: inbox.id, where: "TRUE").isEmpty)
        }
    }

    @Test(arguments: [(4, [0..<4]), (-1, [])])
    func `a refused payment is no longer listed for the days after its device was closed`(
        closedOn: Int, expected: [Range<Int>]
    ) async throws {
        try await TestMember.run { member in
            let first = member.ago(30)
            let inbox = try await member.addInbox("payments")
            let device = try await member.addLantern("SHS-1")
            try await member.drec("device suspend \(device) --reason other", as: .initiative)
            try await inbox.pay(payment(1, "SHS-1", first, ["days_active": "10"]))
            #expect(try await member.store.findings(of: inbox.id, where: "TRUE").count == 1)

            let closing = "\(first.advanced(by: closedOn))T10:00:00Z"
            try await member.drec("device reinstate \(device)", as: .initiative)
            try await member.drec(
                "device close \(device) --effective \(closing) --yes", as: .owner)
            try await member.pass(days: 2)
            #expect(
                try await member.readings(of: device).keys.sorted()
                    == paidPeriods(expected, after: first))
            #expect(try await member.store.findings(of: inbox.id, where: "TRUE").isEmpty)
        }
    }

    @Test(arguments: overlaps)
    func `a paid period is completed if another source records a part of it meanwhile`(
        filed: Range<Int>, expected: [Range<Int>]
    ) async throws {
        try await TestMember.run { member in
            let first = member.ago(30)
            let device = try await member.addLantern("SHS-1")
            let owner = TestAccount.owner.id
            let naming = try await member.context.client.naming(of: owner)
            let lantern = DeviceWindow.Device(
                DeviceID(try #require(UInt64(device.dropFirst()))), owner: owner,
                nameHash: try naming.newHash(of: #require(ExternalID("SHS-1"))))
            let start = first.date.start.rawValue + 10 * 3_600
            let period = DeviceWindow(
                lantern, start: Timestamp(start),
                end: Timestamp(start + 10 * Timestamp.secondsPerDay), wattHours: 0)
            let refused = try await member.context.client.recordOpenParts(of: [period]) { windows in
                // The file arrives after the windows were derived.
                try await member.submitPayment(
                    on: first.advanced(by: filed.lowerBound), days: filed.count)
                return try await WindowImport(
                    windows, replaces: false, isDerived: true, member.signer(.owner)
                ).refused
            }
            #expect(refused.isEmpty)
            #expect(
                try await member.readings(of: device).keys.sorted()
                    == paidPeriods(expected, after: first))
        }
    }

    @Test func `paid periods as long as the next ones are not taken for shifted readings`()
        async throws
    {
        try await TestMember.run { member in
            // All days are in one month, so periods of equal length have equal energy.
            let first = member.ago(54)
            let inbox = try await member.addInbox("payments")
            let device = try await member.addLantern("SHS-1")
            let filed = [(2, 2), (8, 4), (19, 7)].map {
                "SHS-1,\(first.advanced(by: $0))T10:00Z,\($1)\n"
            }
            try await member.submit("device,paidAt,paidDays\n" + filed.joined())
            try await inbox.pay(
                payment(1, "SHS-1", first, ["days_active": "2"]),
                payment(2, "SHS-1", first.advanced(by: 4), ["days_active": "4"]),
                payment(3, "SHS-1", first.advanced(by: 12), ["days_active": "7"]))
            let expected = [0..<2, 2..<4, 4..<8, 8..<12, 12..<19, 19..<26]
            #expect(
                try await member.readings(of: device).keys.sorted()
                    == paidPeriods(expected, after: first))
        }
    }
}
