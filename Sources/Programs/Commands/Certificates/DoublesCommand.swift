import ArgumentParser
import Client
import LedgerSchema
import Primitives

struct DoublesCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "doubles",
        abstract: "List energy that was counted twice under rules before 7.",
        discussion: """
            The later issue is doubted, and drec refuses to sell, export or redeem it, until one \
            of the two is cancelled or withdrawn. drec device doubles looks for facilities that \
            are registered twice under different meters.
            Example: drec doubles
            """)

    @OptionGroup var options: ListOptions

    func run() async throws {
        try await Listing.show(.doubleClaims, options) { DoublesCommand.sentence($0) }
    }

    /// The double claim, and what ends it.
    static func sentence(_ item: V1.DoubleClaim) -> String {
        let (earlier, later) = (item.earlier, item.later)
        return switch item.cause {
        case .withdrawnSerial:
            "\(later) has the energy of \(earlier), which was withdrawn but is still certified "
                + "by a registry. Its registrar ends this with drec registry cancel."
        case .sharedMeter:
            "\(later) and \(earlier) are readings of one meter for the same time. One owner ends "
                + "this by withdrawing or correcting its readings."
        case .respelledNumber:
            "\(later) has the same registry numbers as \(earlier). A registrar ends this with "
                + "drec registry cancel."
        case nil: "\(later) counts the same energy as \(earlier)."
        }
    }
}
