import AsyncHTTPClient
import Foundation
import NIOCore
import NIOHTTP1
package import Outbound

/// Gives one message to one target.
package protocol WebhookSender: Sendable {
    /// - Returns: the status of the answer.
    /// - Throws: why there is none.
    func send(_ post: WebhookPost) async throws -> Int
    /// Ends the connection, if there is one.
    func close() async
}

/// Sends messages over HTTP: the target's name is resolved once for a connection, all that it
/// stands for is checked, and the connection goes to an address that was, so that a name which
/// changes in between leads nowhere else. Redirections are not followed.
package actor HTTPWebhookSender: WebhookSender {
    /// The largest answer that is read, in bytes.
    private static let answerBytes = 65_536

    private let target: WebhookTarget
    private let limits: WebhookLimits
    private let lookUp: AddressLookup
    private var open: (client: HTTPClient, since: ContinuousClock.Instant)?

    package init(
        _ target: WebhookTarget, limits: WebhookLimits = WebhookLimits(),
        lookUp: @escaping AddressLookup = HostAddresses.find
    ) {
        self.target = target
        self.limits = limits
        self.lookUp = lookUp
    }

    package func send(_ post: WebhookPost) async throws -> Int {
        do {
            var request = HTTPClientRequest(url: target.url.text)
            request.method = .POST
            request.headers.add(name: "content-type", value: "application/json")
            request.headers.add(name: "user-agent", value: "drec-webhooks/1")
            for (name, value) in post.fields { request.headers.add(name: name, value: value) }
            request.body = .bytes(ByteBuffer(bytes: post.payload))
            let end = ContinuousClock.now + .seconds(limits.answerSeconds)
            let response = try await client().execute(
                request, timeout: .seconds(limits.answerSeconds))
            // The client's own limit ends with the answer's head.
            let isTaken = await HTTPWebhookSender.take(response.body, until: end)
            if !isTaken { await close() }
            return Int(response.status.code)
        } catch {
            await close()
            throw error
        }
    }

    /// Takes an answer's body in and forgets it, so that the connection can be used again.
    ///
    /// - Returns: whether it ended in time, and within what is read of one.
    private static func take(
        _ body: HTTPClientResponse.Body, until end: ContinuousClock.Instant
    ) async -> Bool {
        await withTaskGroup(of: Bool.self) { group in
            group.addTask {
                (try? await body.collect(upTo: HTTPWebhookSender.answerBytes)) != nil
            }
            group.addTask {
                try? await Task.sleep(until: end, clock: .continuous)
                return false
            }
            defer { group.cancelAll() }
            return await group.next() ?? false
        }
    }

    /// Ends the connection, if there is one.
    package func close() async {
        let client = open?.client
        open = nil
        try? await client?.shutdown()
    }

    private func client() async throws -> HTTPClient {
        if let open, open.since.duration(to: .now) < .seconds(limits.connectionSeconds) {
            return open.client
        }
        await close()
        let addresses: [String] = try await HTTPWebhookSender.addresses(
            of: target, limits: limits, lookUp: lookUp)
        let address: String = try await HostAddresses.reachable(
            among: addresses, port: target.url.port)
        let configuration = HTTPClient.Configuration(
            pinning: target.url.host, to: address, connectSeconds: Int(limits.answerSeconds))
        let client = HTTPClient(
            eventLoopGroupProvider: .singleton, configuration: configuration)
        open = (client, .now)
        return client
    }

    /// The addresses that messages to a target may go to now.
    ///
    /// - Throws: `AddressError`.
    package static func addresses(
        of target: WebhookTarget, limits: WebhookLimits = WebhookLimits(),
        lookUp: @escaping AddressLookup = HostAddresses.find
    ) async throws -> [String] {
        try await HostAddresses.checked(
            target.url.host, port: target.url.port, allowsPrivate: target.allowsPrivate,
            within: .seconds(limits.answerSeconds), lookUp: lookUp)
    }
}
