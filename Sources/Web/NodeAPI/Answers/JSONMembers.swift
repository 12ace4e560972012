import Foundation
import Ledger
import Primitives
import SwiftProtobuf
import Wire

/// A JSON object in a body that has exactly the members it should have.
struct JSONMembers {
    private let members: [String: CanonicalJSON]
    /// The object's place in the body.
    private let pointer: String

    /// - Throws: ``Problem`` when it is no object, or has other members.
    init(parsing bytes: [UInt8], names: Set<String>) throws {
        try self.init(Self.json(bytes, limit: MemberRoutes.jsonLimit), names: names)
    }

    init(_ json: CanonicalJSON, at pointer: String = "#", names: Set<String>) throws {
        guard let members = json.object else {
            throw Problem.badBody(pointer, "It is not an object.")
        }
        for name in members.keys.sorted() where !names.contains(name) {
            throw Problem.badBody("\(pointer)/\(name)", "The member is unknown.")
        }
        (self.members, self.pointer) = (members, pointer)
    }

    static func json(_ bytes: [UInt8], limit: Int) throws -> CanonicalJSON {
        guard let json = try? CanonicalJSON(parsing: bytes, limit: limit) else {
            throw Problem.badBody("#", "It is not JSON, or it has fractions or duplicate names.")
        }
        return json
    }

    func has(_ name: String) -> Bool { members[name] != nil }

    /// A member that must be there.
    ///
    /// - Throws: ``Problem`` pointing to the member when `read` does not take it.
    func value<Value>(
        _ name: String, _ wanted: String, _ read: (CanonicalJSON) -> Value?
    ) throws -> Value {
        guard let json = members[name] else {
            throw Problem.badBody("\(pointer)/\(name)", "The member is missing.")
        }
        guard let value = read(json) else {
            throw Problem.badBody("\(pointer)/\(name)", "It must be \(wanted).")
        }
        return value
    }

    /// The same of a text.
    func value<Value>(_ name: String, _ form: TextForm<Value>) throws -> Value {
        try value(name, form.wanted) { $0.string.flatMap(form.read) }
    }

    /// False if the member is missing.
    func flag(_ name: String) throws -> Bool {
        guard has(name) else { return false }
        return try value(name, "true or false") { json -> Bool? in
            if case .boolean(let flag) = json { flag } else { nil }
        }
    }
}

/// What is asked of a dry run: `{"account": "A17", "reads": {columns}}`.
struct DryRunOrder {
    let account: AccountID
    var rows: [ReadRow] = []
    /// From the member `devices`, which takes the place of the others.
    var devices: [ProtoDeviceRegistration] = []
    /// From the optional member `replaces`.
    var replaced: [ProtoReplacedReads] = []
    /// From the optional member `deferred`.
    var isDeferred: Bool = false
    /// From the optional member `attested`.
    var takesEvidence: Bool = false
    /// From the optional member `gradeAfterWattHours`, which asks for grades instead of refusals.
    var spentAllowance: UInt64?

    init(_ json: CanonicalJSON) throws {
        let members = try JSONMembers(
            json,
            names: [
                "account", "reads", "replaces", "deferred", "attested", "devices",
                "gradeAfterWattHours",
            ])
        account = try members.value("account", .account)
        if members.has("devices") {
            let limit: Int = LedgerLimits.devicesPerTransaction
            devices = try members.value("devices", "1 to \(limit) devices, without reads") { json in
                guard !members.has("reads"),
                    let list = try? ProtoDeviceRegistration.array(
                        fromJSONUTF8Bytes: json.canonicalBytes),
                    (1...limit).contains(list.count)
                else { return nil }
                return list
            }
            return
        }
        let columns = try members.value("reads", "columns of reads") { json in
            let columns = try? ProtoReadColumns(jsonUTF8Data: Data(json.canonicalBytes))
            return columns.flatMap { $0.hasEnumsOf32Bits ? $0 : nil }
        }
        let limit = LedgerLimits.readsPerTransaction
        guard (1...limit).contains(columns.device.count) else {
            throw Refusal(
                .countInvalid, "reads", "1 to \(limit) reads.", limit: UInt64(limit))
        }
        guard let rows = columns.rows() else {
            throw Problem.badBody("#/reads", "The columns differ in length.")
        }
        self.rows = rows
        if members.has("gradeAfterWattHours") {
            spentAllowance = try members.value("gradeAfterWattHours", "a number") { $0.unsigned }
        }
        isDeferred = try members.flag("deferred")
        takesEvidence = try members.flag("attested")
        replaced =
            try !members.has("replaces")
            ? []
            : members.value(
                "replaces",
                "a list of at most \(LedgerLimits.replacedEntries) entries with their rows"
            ) { json in
                let list = try? ProtoReplacedReads.array(fromJSONUTF8Bytes: json.canonicalBytes)
                guard let list, list.count <= LedgerLimits.replacedEntries,
                    list.allSatisfy(\.hasEnumsOf32Bits)
                else { return nil }
                return list
            }
    }
}
