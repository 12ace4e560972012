import Client
import FairShares
import Foundation
import HTTPTypes
import Hummingbird
import NIOCore
import Primitives

/// Charges each request to its sender's shares, and has senders take turns on the processors.
struct RequestShares: RouterMiddleware {
    typealias Context = BasicRequestContext

    /// The portal's way to find a request's account.
    struct Identification: Sendable {
        let account: @Sendable (Request) async throws -> AccountID?
    }

    /// A body up to this size is covered by the number of requests.
    private static let smallBodyBytes: Int = 64 * 1_024

    let shares: ShareBook
    let turns: Turns
    /// Nil for the ports without logins. There the node's own machine is exempt, since the portal
    /// uses them for all its users.
    var portal: Identification?

    func handle(
        _ request: Request, context: Context, next: (Request, Context) async throws -> Response
    ) async throws -> Response {
        guard let consumer = try await consumer(of: request) else {
            return try await next(request, context)
        }
        let place: ShareBook.Lease = try shares.hold(of: .requests, for: consumer)
        let arriving: ShareBook.Lease = try shares.hold(0, of: .arrivingFiles, for: consumer)
        let turn: Turn = Turn(turns, for: consumer)
        defer {
            arriving.release()
            turn.pause()
        }
        var counted: Request = request
        let length: Int? = request.headers[.contentLength].flatMap { Int($0) }
        if portal != nil, request.method != .get, length ?? .max > Self.smallBodyBytes {
            counted.body = RequestBody(
                asyncSequence: CountedBody(body: request.body) { [shares] bytes in
                    try arriving.add(bytes)
                    try shares.spend(bytes, of: .receivedFiles, for: consumer, at: SystemClock.now)
                })
        }
        await turn.resume()
        let response: Response = try await Consumer.$current.withValue(consumer) {
            try await Turn.$current.withValue(turn) { try await next(counted, context) }
        }
        return Self.takingTurns(response, turn, holding: place)
    }

    private func consumer(of request: Request) async throws -> Consumer? {
        guard let portal else { return Consumer.current }
        return try await portal.account(request).map { .account($0) } ?? Consumer.current
            ?? .unknownVisitor
    }

    /// A download is computed piece by piece while it is sent. Events mostly wait.
    private static func takingTurns(
        _ response: Response, _ turn: Turn, holding place: ShareBook.Lease
    ) -> Response {
        guard response.body.contentLength == nil,
            response.headers[.contentType]?.hasPrefix("text/event-stream") != true
        else { return response }
        var paced: Response = response
        paced.body = ResponseBody { writer in
            defer {
                turn.pause()
                place.release()
            }
            await turn.resume()
            try await response.body.write(PacedWriter(writer: writer, turn: turn))
        }
        return paced
    }
}

/// Counts a request's bytes as they arrive, and lets other requests work meanwhile.
private struct CountedBody: AsyncSequence, Sendable {
    struct AsyncIterator: AsyncIteratorProtocol {
        var pieces: RequestBody.AsyncIterator
        let count: @Sendable (Int) throws -> Void

        mutating func next() async throws -> ByteBuffer? {
            Turn.current?.pause()
            let piece: ByteBuffer? = try await pieces.next()
            try count(piece?.readableBytes ?? 0)
            await Turn.current?.resume()
            return piece
        }
    }

    let body: RequestBody
    let count: @Sendable (Int) throws -> Void

    func makeAsyncIterator() -> AsyncIterator {
        AsyncIterator(pieces: body.makeAsyncIterator(), count: count)
    }
}

/// Lets other requests work while a piece of a response is sent.
private struct PacedWriter: ResponseBodyWriter {
    var writer: any ResponseBodyWriter
    let turn: Turn

    mutating func write(_ buffer: ByteBuffer) async throws {
        turn.pause()
        try await writer.write(buffer)
        await turn.resume()
    }

    consuming func finish(_ trailers: HTTPFields?) async throws {
        try await writer.finish(trailers)
    }
}
