package import Primitives

/// Records which keys of an account added which others.
package struct KeyLineage: Sendable {
    /// The keys that signed each key's addition.
    private var makers: [PublicKey: Set<PublicKey>] = [:]

    package init() {}

    /// New keys sign their own addition, which does not make them each other's makers.
    package mutating func record(_ added: [PublicKey], signedBy signers: [PublicKey]) {
        for key in added { makers[key] = Set(signers).subtracting(added) }
    }

    /// The given keys, the keys that they added, the keys that those added, and so on.
    ///
    /// - Parameter spared: keys that are left out, together with the keys that only they lead to.
    package func family(of keys: [PublicKey], sparing spared: Set<PublicKey> = []) -> Set<PublicKey>
    {
        var family: Set<PublicKey> = Set(keys)
        var newest: Set<PublicKey> = family
        while !newest.isEmpty {
            let children: [PublicKey] = makers.filter { !$1.isDisjoint(with: newest) }.map(\.key)
            newest = Set(children).subtracting(family).subtracting(spared)
            family.formUnion(newest)
        }
        return family
    }
}
