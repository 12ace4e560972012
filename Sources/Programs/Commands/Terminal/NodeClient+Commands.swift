import Client

extension NodeClient {
    /// Gets a resource, waiting while the node is busy or unavailable.
    func awaitedValue<Value: V1.Response>(_ resource: Resource<Value>) async throws -> Value {
        try resource.decode(await awaited(resource).bytes)
    }
}

extension Resource {
    /// The same URL, with its response read as another type.
    init(_ other: Resource<some Any>) { self.init(other.path) }
}
