import Foundation
import Intake
import NIOHTTP1
import Testing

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

extension TestMember {
    fileprivate func addLantern(_ name: String) async throws -> String {
        try await addDevice(name, kilowatts: 0.05, "--source payment-event")
    }

    /// The entry of a device's first reading, and its channel.
    fileprivate func firstEntry(of device: String) async throws -> (number: Int, channel: String) {
        let number = try await numbers("entry", in: "/v1/devices/\(device)/reads")[0]
        let entry = try await Reply(.GET, "/v1/entries/\(number)", port: running.port).json()
        return (number, try #require(entry["channel"] as? String))
    }
}

/// Counters and payments that other programs send.
extension RoutineTests {
    @Test func `two counters wait for a backlog, and later days settle by themselves`() async throws
    {
        try await TestMember.run { member in
            let zone = "Europe/Berlin"
            let device = try await member.addDevice("Twin", kilowatts: 10)
            let inbox = try await member.addInbox("counters")
            try await inbox.linkCounters(["east": device, "west": device], zone: zone)
            let east = member.sunshine(12, seed: 1)
            let west = member.sunshine(12, seed: 2)
            let total = east.merging(west, uniquingKeysWith: +)
            try await inbox.write("east", east, in: zone)
            try await inbox.write("west", west, in: zone, hours: 36)
            #expect(try await inbox.press("fetch").contains("Silent"))
            #expect(try await Array(member.readings(of: device).values) == [total[member.ago(12)]])
            try await inbox.write("west", west, in: zone)
            for _ in 1...2 {
                try await member.pass(days: 1)
                #expect(try await !inbox.text().contains("Silent"))
                #expect(try await member.readings(of: device) == member.settled(total, in: zone))
            }
        }
    }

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
}
