import Gateway
import HTTPTypes
import Hummingbird
import Ledger
import NIOCore
import Primitives

/// What a read route answers, before the request's conditions are looked at.
struct Answer: Sendable {
    /// How long an answer may be kept.
    enum Lifetime: String, Sendable {
        /// What is final and addressed by a hash is the same for ever, in any network.
        case final = "public, max-age=31536000, immutable"
        /// What is final in this network and addressed by a number: another network may be founded
        /// at the same address, so it is asked whether the tag still holds.
        case numbered = "public, no-cache"
        /// What depends on the head is good for a moment.
        case head = "public, max-age=2"
        /// What must be asked anew each time.
        case none = "no-store"
    }

    /// All clients of an answer that is kept are sent the same bytes, however slowly they read.
    private let body: ByteBuffer
    /// A strong entity tag (RFC 9110 §8.8.3): half of the body's SHA-256.
    let tag: String
    var type = "application/json"
    let lifetime: Lifetime
    var headers = HTTPFields()

    init(_ json: CanonicalJSON, _ lifetime: Lifetime) {
        self.init(json.canonicalBytes, type: "application/json", lifetime)
    }

    init(_ bytes: [UInt8], type: String, _ lifetime: Lifetime) {
        body = ByteBuffer(bytes: bytes)
        tag = "\"" + Digest.sha256(bytes).hex.prefix(32) + "\""
        self.type = type
        self.lifetime = lifetime
    }

    /// The answer, or to a question 304 where the client has these bytes already.
    func response(to request: Request, status: HTTPResponse.Status = .ok) -> Response {
        var fields = headers
        fields[.cacheControl] = lifetime.rawValue
        if request.method == .get || request.method == .head {
            fields[.eTag] = tag
            if EntityTag.matches(request.headers[.ifNoneMatch], tag) {
                var response = Response(status: .notModified, headers: fields)
                response.headers[.contentLength] = nil
                return response
            }
        }
        fields[.contentType] = type
        return Response(
            status: status, headers: fields,
            body: ResponseBody(byteBuffer: body))
    }
}
