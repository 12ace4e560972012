import Primitives

/// The routes of a node's member port.
enum MemberResource {
    static let operation = Resource<WithJSON<V1.Operation>>("/v1/operation")
    static let dryRun = Resource<V1.RefusedRows>("/v1/dry-run")
    static let triedSteps: Resource<V1.TriedSteps> = .init("/v1/dry-run")
    static let resolvedDevices = Resource<V1.ResolvedDevices>("/v1/devices/resolve")
    static let nameSecrets: Resource<V1.NameSecrets> = .init("/v1/names/resolve")
    static let resolvedLikenesses = Resource<V1.ResolvedLikenesses>("/v1/likenesses/resolve")
    static let resolvedAssignments = Resource<V1.ResolvedAssignments>("/v1/assignments/resolve")
    static let resolvedReads = Resource<V1.ResolvedReads>("/v1/reads/resolve")
    static let latestReads = Resource<V1.ResolvedReads>("/v1/reads/latest")
    static let latestMonths = Resource<V1.ResolvedMonths>("/v1/months/latest")
    static let resolvedEntries = Resource<V1.ResolvedEntries>("/v1/entries/resolve")
    static let transactions = Resource<V1.Receipt>("/v1/transactions")
    static let submissions = Resource<V1.SubmissionResults>("/v1/submissions")
    static let profiles = "/v1/profiles"
    static let contents: String = "/v1/contents"
    static let resolvedContents: String = "/v1/contents/resolve"

    static func file(_ hash: Digest) -> String { "/v1/files/\(hash)" }
    static func invoiceNumber(_ hash: Digest) -> String { "/v1/invoice-numbers/\(hash)" }
    static func profile(_ root: Digest) -> String { "\(profiles)/\(root)" }
    static func erasure(of root: Digest) -> String { profile(root) + "/erase" }
}

extension V1 {
    /// The response to a submission. The action is not decoded, since the sender knows it.
    struct Receipt: Response {
        let id: Digest
        let entry: LogIndex
        /// Nil in a minimal response.
        let events: Events?
    }

    /// The response to a dry run of steps.
    struct TriedSteps: Response {
        struct Step: Response {
            let events: Events
        }

        let steps: [Step]
    }

    /// The response to a batch of transactions.
    struct SubmissionResults: Response {
        /// The response that one transaction would have received by itself.
        struct Result: Response {
            let status: UInt
            let body: CanonicalJSON
        }

        let results: [Result]
    }
}
