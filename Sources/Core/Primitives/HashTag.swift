/// The kind of structure that a hash or a signature covers.
///
/// What is hashed or signed is `0x00 ‖ ASCII tag ‖ 0x00 ‖ payload`. The leading zero byte keeps all
/// of them apart from signed notes, which are text.
package struct HashTag: Sendable {
    /// The tag between its two zero bytes.
    package let prefix: [UInt8]

    private init(_ name: StaticString) {
        prefix = [0] + name.withUTF8Buffer { Array($0) } + [0]
    }

    /// Signed by each signer of a transaction; its hash is the transaction's id.
    package static let transaction = HashTag("drec/transaction/v1")
    /// Signed by each step of a group, over all of its steps.
    package static let group: HashTag = HashTag("drec/group/v1")
    /// The id that this program gives an operation, and the secret that hides its request.
    package static let operation: HashTag = HashTag("drec/operation/v1")
    /// The hash of a block's header.
    package static let header = HashTag("drec/header/v1")
    /// The hash of an authority set.
    package static let authorities = HashTag("drec/authorities/v1")
    /// The hash of the network's parameters.
    package static let parameters = HashTag("drec/parameters/v1")
    /// An authority's vote to notarize a proposal.
    package static let notarize = HashTag("drec/vote/notarize/v1")
    /// An authority's vote to give a view up.
    package static let nullify = HashTag("drec/vote/nullify/v1")
    /// An authority's vote to make a proposal final.
    package static let finalize = HashTag("drec/vote/finalize/v1")
    /// A meter's own signature over one read.
    package static let read = HashTag("drec/read/v1")
    /// The uniqueness hash of an owner's external id for a device.
    package static let externalID = HashTag("drec/external-id/v1")
    /// The uniqueness hash of a meter's serial number.
    package static let meterSerial = HashTag("drec/meter-serial/v1")
    /// An owner's order to erase an off-chain profile.
    package static let profileErasure = HashTag("drec/profile-erase/v1")
    /// A member's request to be shown an off-chain profile.
    package static let profileReading = HashTag("drec/profile-read/v1")
    /// A new key's consent to the action that registers it.
    package static let consent: HashTag = HashTag("drec/consent/v1")
    /// The chain's commitment to a document.
    package static let document: HashTag = HashTag("drec/document/v1")
    /// A request to read a private document.
    package static let documentReading: HashTag = HashTag("drec/document-read/v1")
    /// A request to store a document.
    package static let documentUpload: HashTag = HashTag("drec/document-upload/v1")
    /// An inspector's commitment to its secret and its plan.
    package static let inspectionPlan: HashTag = HashTag("drec/inspection-plan/v1")
    /// One draw of an inspection's sample.
    package static let inspectionDraw: HashTag = HashTag("drec/inspection-draw/v1")
    /// A member's request to be in the founding document of a network, by each of its keys.
    package static let joinRequest = HashTag("drec/join/v1")
    /// A member's signature on the hash of a package.
    package static let release: HashTag = HashTag("drec/release/v1")
    /// A registry and one of its blocks of numbers.
    package static let registryNumber = HashTag("drec/registry-number/v1")
    /// A facility as a registry knows it.
    package static let facility = HashTag("drec/facility/v1")
    /// The name of a snapshot: the hash of its manifest.
    package static let snapshot = HashTag("drec/snapshot/v1")
    /// The hash by which a manifest names a piece.
    package static let snapshotPiece = HashTag("drec/snapshot-piece/v1")
}
