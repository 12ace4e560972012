import Client
import Ledger
import LedgerSchema
import Primitives
import Testing
import Wire
import Workflows

@testable import PortalCore

extension TestMember {
    private var logSize: UInt64 {
        get async throws { try await context.client.get(.status).logSize }
    }

    fileprivate func entries(of body: () async throws -> Void) async throws -> UInt64 {
        let before = try await logSize
        try await body()
        return try await logSize - before
    }

    /// - Parameter meanwhile: runs after the first plan is made, and before it is signed.
    @discardableResult
    fileprivate func perform(
        _ procedure: Procedure, _ fields: [RequestField: String], as account: TestAccount,
        key: String? = nil, meanwhile: () async throws -> Void = {}
    ) async throws -> Business.Outcome {
        try await Business(signer(account), channel: .cli) { $0 }.perform(
            procedure, { fields[$0] }, as: OperationRequest("\(procedure)", key: key),
            confirm: { _ in try await meanwhile() })
    }
}

/// The plans of reviews, recalls, facilities and fleets.
extension RoutineTests {
    @Test func `an approval issues readings that arrive while it is signed`() async throws {
        try await TestMember.run { member in
            try await member.requireApprovals()
            try await member.submit(TestMember.table(member.ago(2), kilowattHours: 10))
            let papers = try await member.number(
                "document send --to A6 --subject Roof --note Deed --devices D1", as: .owner)
            let fields: [RequestField: String] = [
                .document: "\(papers)", .from: "\(member.ago(9))", .note: "Seen",
            ]
            try await member.perform(.approve, fields, as: .auditor, key: "roof") {
                try await member.generate(20)
            }
            #expect(try await member.balance(of: .owner) == 30)
            let repeated = try await member.entries {
                try await member.perform(.approve, fields, as: .auditor, key: "roof")
            }
            #expect(repeated == 0)
        }
    }

    @Test func `a suspension that lacks its reason gets it once`() async throws {
        try await TestMember.run { member in
            let suspend = "device suspend D1 --reason other"
            try await member.drec(suspend, as: .initiative)
            let explained = suspend + " --note Checking"
            let added = try await member.entries {
                try await member.drec(explained, as: .initiative)
            }
            #expect(added == 1)
            #expect(try await member.items("/v1/documents?kind=case").count == 1)
            let again = try await member.entries {
                _ = try await member.refusal(explained, as: .initiative)
            }
            #expect(again == 0)
        }
    }

    @Test func `a refused recall or facility records nothing`() async throws {
        try await TestMember.run { member in
            try await member.generate(20)
            let last = try await member.addDevice("shed")
            let open = "pool open --programme 1 --facility F --own-attributes yes --not-traded yes"
            let recorded = try await member.entries {
                let recall = try await member.refusal("recall open D1 --note False", as: .buyer)
                #expect(recall.contains("refusal"))
                for (devices, refused) in [("D1..\(last)", "D2"), ("D1..5000000", "D5000000")] {
                    let text = try await member.refusal("\(open) --devices \(devices)", as: .owner)
                    #expect(text.contains(refused + "."), "\(text)")
                }
            }
            #expect(recorded == 0)
        }
    }

    @Test func `more devices than one group takes are closed in rounds`() async throws {
        try await TestMember.run { member in
            let count = LedgerLimits.groupSteps + 1
            let rows = (1...count).map { "lamp\($0),KEN,-1.28,36.8,0.1,2021-01-01\n" }
            try member.write(
                "externalId,countryCode,latitude,longitude,capacity,commissioningDate\n"
                    + rows.joined(), to: "devices.csv")
            try await member.drec("device import @devices.csv --accept-doubts", as: .owner)
            member.clock.advance(seconds: 2)
            let closed = try await member.entries {
                try await member.perform(.closeDevices, [.devices: "D3..\(count + 2)"], as: .owner)
            }
            #expect(closed == UInt64(count))
        }
    }
}
