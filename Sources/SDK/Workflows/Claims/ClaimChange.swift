import Claims
package import Client
import Foundation
package import Intake
import Primitives

/// The changes that a buyer makes to a claim's consumption with one plan.
package struct ClaimChange: Sendable {
    /// A consumption file, with the choices by which it was read.
    package struct Upload: Sendable {
        let file: ConsumptionFile
        /// Of the period's days; nil takes each site's from its rows.
        let zone: Zone?
        /// The name that the buyer gave to the file's site.
        let siteName: String?
        /// Identifies the file and the part of it that was read; nil for a pipe.
        let fingerprint: String?

        package init(_ file: ConsumptionFile, at path: String, _ choices: ReadChoices) throws {
            self.file = file
            zone = choices.timeZone == nil ? nil : try choices.options().timeZone
            siteName = choices.device
            let url: URL = URL(filePath: path).resolvingSymlinksInPath()
            guard (try? url.resourceValues(forKeys: [.isRegularFileKey]))?.isRegularFile == true
            else {
                fingerprint = nil
                return
            }
            let content: Digest = Digest.sha256(Array(try Data(contentsOf: url)))
            let part: [[String]] = [
                [content.hex, url.lastPathComponent, choices.sheet ?? ""], choices.columns,
                choices.only,
            ]
            fingerprint = Digest.sha256(Array(try JSONEncoder().encode(part))).hex
        }

        func has(_ site: String) -> Bool {
            file.sites.contains { $0.name.lowercased() == site.lowercased() }
        }
    }

    /// Nil keeps the claim's consumption.
    package var upload: Upload?
    /// Whether a file that names no site is for another one than the claim has.
    package var isAnotherSite: Bool = false
    /// The names of sites to remove before the file is added.
    package var removedSites: [String] = []
    /// Whether the buyer has confirmed a claim beside another one for the same time.
    package var redeemsAgain: Bool = false

    package init() {}
}

/// The latest change of a claim, and the sites that it started from. If the same file is read again
/// with another country or time zone, it replaces its own earlier reading and nothing else.
struct AppliedChange: Codable {
    static let fileName: String = "change.json"

    /// The id of the claim that resulted.
    var claim: String = ""
    var fingerprint: String?
    var siteName: String?
    var isAnotherSite: Bool = false
    var earlierSites: [ConsumptionSite]
    /// In lower case. Removing them again changes nothing.
    var removedSites: Set<String> = []

    func isRepeated(by upload: ClaimChange.Upload?) -> Bool {
        guard let upload, fingerprint != nil else { return false }
        return upload.fingerprint == fingerprint && (siteName ?? upload.siteName) == upload.siteName
    }
}
