import Ledger
import Merkle
import Primitives
import SampleNetworks
import Testing
import Verifier
import Wire

@Suite("Fields shown of a profile")
struct DisclosureTests {
    private typealias Field = ProfileDisclosure.Field

    private func salted(_ salt: UInt8) throws -> Profile {
        let salt = [UInt8](repeating: salt, count: Profile.saltByteCount)
        return try #require(
            Profile(
                fields: ["address", "contact", "story"].map {
                    .init(name: $0, value: "the \($0)", salt: salt)
                }))
    }

    /// A field as its owner shows it, or changed.
    private func field(
        _ place: Int, of profile: Profile, value: String? = nil, at position: Int? = nil
    ) throws -> Field {
        let field = profile.fields[place]
        let tree = LogTree(leafHashes: profile.leafHashes)
        return Field(
            name: field.name, value: value ?? field.value, salt: field.salt,
            position: position ?? place, inclusion: try #require(tree.inclusionProof(of: place)))
    }

    @Test("They hold beside the proof of the device that has them registered, and no others do")
    func shown() throws {
        var chain = try ProofChain()
        let profile = try salted(1)
        let developer: UInt64 = 5
        try chain.make([
            chain.network.signed(
                SampleNetwork.registration("developer", .developer), as: 1, by: "initiative",
                "developer"),
            chain.network.signed(
                SampleNetwork.devices(named: ["one"], profile: profile.root), as: developer,
                by: "developer"),
            chain.network.signed(
                SampleNetwork.devices(named: ["two"]), as: developer, by: "developer"),
        ])
        func report(on fields: [Field], of device: UInt64 = 1) throws -> ProofReport {
            let subject = ProofSubject.device(DeviceID(device), effective: time("2019-01-01"))
            let proof = try #require(try chain.proof(of: subject)).bytes
            return chain.report(ProfileDisclosure(fields, of: 3, proof: proof).bytes)
        }
        let genuine = [try field(2, of: profile), try field(0, of: profile)]
        let good = try report(on: genuine)
        #expect(good.holds && good.disclosed == genuine)
        #expect(good.statement?.device?.id == DeviceID(1))
        #expect(try !report(on: genuine, of: 2).holds)
        for forged in [
            try field(0, of: profile, value: "another"), try field(0, of: profile, at: 1),
            try field(0, of: salted(2)),
        ] {
            let answer = try report(on: [genuine[0], forged])
            #expect(!answer.holds && answer.statement == nil)
        }
        #expect(try report(on: []).lines.first?.verdict == .fails)
        #expect(try report(on: [genuine[0], genuine[0]]).holds)
        try chain.remove()
    }
}
