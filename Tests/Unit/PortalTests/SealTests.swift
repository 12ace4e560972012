import Testing

@testable import PortalCore

@Suite("What lies closed")
struct SealTests {
    private let key = Seal.random()
    private let place = Seal.Place(table: "person_key", id: "7")

    @Test("It opens with its key, at its place, unchanged, and in no other way")
    func opens() {
        let closed = Seal.encrypt([1, 2, 3], key, at: place)
        #expect(Seal.decrypt(closed, key, at: place) == [1, 2, 3])
        #expect(Seal.decrypt(closed, Seal.random(), at: place) == nil)
        #expect(Seal.decrypt(closed, key, at: Seal.Place(table: "person_key", id: "8")) == nil)
        #expect(Seal.decrypt(closed, key, at: Seal.Place(table: "person", id: "_key7")) == nil)
        for index in closed.indices {
            var changed = closed
            changed[index] ^= 1
            #expect(Seal.decrypt(changed, key, at: place) == nil)
        }
        #expect(Seal.decrypt(Array(closed.prefix(20)), key, at: place) == nil)
        #expect(Seal.encrypt([1, 2, 3], key, at: place) != closed)
    }

    @Test("A password opens with its own salt and cost alone")
    func passwords() {
        let cost = PasswordCost(salt: Seal.random(16), passes: 1, memoryBytes: 1 << 16)
        let other = PasswordCost(salt: Seal.random(16), passes: 1, memoryBytes: 1 << 16)
        let key = cost.key(of: "correct horse battery staple")
        #expect(key?.count == Seal.keyByteCount)
        #expect(cost.key(of: "correct horse battery staple") == key)
        #expect(cost.key(of: "correct horse battery stapler") != key)
        #expect(other.key(of: "correct horse battery staple") != key)
        #expect(PasswordCost(salt: [1], passes: 1, memoryBytes: 1 << 16).key(of: "x") == nil)
    }
}
