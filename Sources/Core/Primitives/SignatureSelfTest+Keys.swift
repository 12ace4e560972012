// Made by make-signature-vectors.py beside the tests.

extension SignatureSelfTest {
    /// One key or more for each order that a key's point can have.
    package static let keys: [KeyVector] = [
        KeyVector(
            name: "prime order",
            publicKey: "6fe7404409b7779e9a31cd1a6f1a672f1a9fa82be529aab1fb7b334705143a14",
            isInSubgroup: true),
        KeyVector(
            name: "prime order and a part of order 8, 1 T",
            publicKey: "c4f26219eeee5eb5499c3214a7eedef4232e7a81f1767728d4187ac35167e475",
            isInSubgroup: false),
        KeyVector(
            name: "prime order and a part of order 4, 2 T",
            publicKey: "ca04c99ec5318a59d2a951ed507465cb68dfbea2f17cc7a3f34c5e0eca038eae",
            isInSubgroup: false),
        KeyVector(
            name: "prime order and a part of order 8, 3 T",
            publicKey: "290a73856535d2198819476df27dd4dba1f13804906bdd3c4220acf92cbd886f",
            isInSubgroup: false),
        KeyVector(
            name: "prime order and a part of order 2, 4 T",
            publicKey: "7e18bfbbf648886165ce32e590e598d0e56057d41ad6554e0484ccb8faebc5eb",
            isInSubgroup: false),
        KeyVector(
            name: "prime order and a part of order 8, 5 T",
            publicKey: "290d9de61111a14ab663cdeb5811210bdcd1857e0e8988d72be7853cae981b8a",
            isInSubgroup: false),
        KeyVector(
            name: "prime order and a part of order 4, 6 T",
            publicKey: "23fb36613ace75a62d56ae12af8b9a349720415d0e83385c0cb3a1f135fc7151",
            isInSubgroup: false),
        KeyVector(
            name: "prime order and a part of order 8, 7 T",
            publicKey: "c4f58c7a9aca2de677e6b8920d822b245e0ec7fb6f9422c3bddf5306d3427790",
            isInSubgroup: false),
        KeyVector(
            name: "prime order and a part of order 2, another one",
            publicKey: "e66694467416bc91f217b14465d1fe53b16cdcc090e8cc0c3be7a5852a211d1b",
            isInSubgroup: false),
        KeyVector(
            name: "the neutral element",
            publicKey: "0100000000000000000000000000000000000000000000000000000000000000",
            isInSubgroup: false),
    ]
}
