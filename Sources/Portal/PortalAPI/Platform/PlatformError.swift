import Client
import FairShares
import FormData
import HTTPTypes
import Hummingbird
import Intake
import Localization
import NIOCore
import PortalCore
import PortalImports
import Workflows

/// An error in the platform's format.
struct PlatformError: Error {
    let status: HTTPResponse.Status
    let message: String
    let refusal: Int?

    /// Scripts compare this text.
    static let unknownDevice: PlatformError = PlatformError(.conflict, "Invalid device id")

    init(_ status: HTTPResponse.Status, _ message: String, refusal: Int? = nil) {
        self.status = status
        self.message = message
        self.refusal = refusal
    }

    /// Nil for a fault of the server.
    init?(_ error: any Error) {
        switch error {
        case let own as PlatformError: self = own
        case let row as RowProblem:
            self.init(.badRequest, "\(row.column ?? "body"): \(row.message)")
        case let invalid as InvalidRequest: self.init(.conflict, invalid.description)
        case let doubt as Unconfirmed: self.init(.conflict, doubt.description)
        case let problem as ImportProblem:
            self.init(.conflict, problem.platformText, refusal: problem.number)
        case let other as KeyOfOtherRequest: self.init(.unprocessableContent, other.description)
        case is KeyIsPaused: self.init(.serviceUnavailable, KeyIsPaused.phrase.description)
        case let failure as ClientFailure:
            self.init(
                failure.isRefusal ? .conflict : .serviceUnavailable, "\(failure.reason.phrase)",
                refusal: failure.reason.number)
        case is NIOTooManyBytesError: self.init(.contentTooLarge, "The body is too large.")
        case MultipartReader.Problem.malformed: self.init(.badRequest, "The form is incomplete.")
        case let full as ShareExceeded: self.init(.tooManyRequests, full.description)
        case _ where FullDisk.isCause(of: error):
            self.init(.serviceUnavailable, FullDisk.phrase.description)
        default: return nil
        }
    }

    func response() throws -> Response {
        let json: PlatformJSON = [
            "statusCode": .number(status.code), "success": .flag(false),
            "error": .string(status.reasonPhrase), "message": .string(message),
        ]
        var response: Response = try json.adding(refusal.map { ["refusal": .number($0)] } ?? [:])
            .response(status)
        if status == .unauthorized { response.headers[.wwwAuthenticate] = "Bearer" }
        if status == .serviceUnavailable { response.headers[.retryAfter] = "5" }
        return response
    }
}

extension ImportProblem {
    /// The message with the remedy in the terms of the platform's routes.
    var platformText: String {
        let advice: String? =
            switch remedy {
            case .acceptDoubts, .takeOver: "If the device is right, add ?acceptDoubts=true."
            case .replace, .correct: "To correct a reading, upload it in the portal."
            case .handOver: "Record a new meter on the device's page in the portal."
            default: nil
            }
        return phrase(advising: advice.map(Phrase.init(verbatim:))).description
    }
}
