import Claims
import Client
import FairShares
import Foundation
import Intake
package import LedgerSchema
import Localization
package import PortalAutomation
import PortalCore
import PortalImports
package import Primitives
import Workflows

/// A checked request for a step of a claim, from a page or a token.
package struct ClaimForm {
    /// The problems of its fields, by name.
    package struct Invalid: Error {
        package let problems: [String: String]
    }

    package private(set) var claim: StoredClaim
    private let uploads: [String: [[UInt8]]]
    private let fingerprint: String

    package init(
        _ step: ClaimOperation, _ form: FileForm, of account: AccountID, _ service: ClaimService
    )
        throws
    {
        let values: FormValues = form.values
        uploads = try Self.uploads(of: form, for: step)
        fingerprint = values["fingerprint"]
        if step != .plan || values.filled("claim") != nil {
            claim = try service.find(values["claim"], of: account).claim
        } else {
            let new: StoredClaim = StoredClaim(
                try Self.request(values, at: service.context.clock.now), of: account,
                in: service.folder)
            guard uploads["consumption"] != nil else {
                throw Invalid("consumption", Phrase("Choose a file."))
            }
            guard
                try service.all(of: account).count(where: { $0.claim.id != new.id })
                    < StoredClaim.limit
            else {
                throw ClientFailure.refused(
                    Phrase(
                        "An account can have {limit} reports. Delete one first.",
                        ["limit": StoredClaim.limit]))
            }
            claim = new
        }
        try service.context.shares.check(
            stored: StoredClaim.bytes(of: account, in: service.folder)
                + uploads.values.joined().reduce(0) { $0 + $1.count },
            of: .reportFiles)
        claim.record.step = step
        claim.record.isDone = false
        claim.record.problem = nil
        if step == .plan { try takeChoices(values) }
    }

    /// Writes the uploads and the record. No other step of the claim may be running.
    package func store() throws {
        if claim.record.step == .redeem, try claim.plan()?.fingerprint != fingerprint {
            throw ClientFailure.refused(
                Phrase("The plan has changed. Check it again before you confirm."))
        }
        try claim.save()
        if claim.record.step == .plan { unlink(claim.folder.prefix + ClaimPlan.fileName) }
        // The earlier upload would bring a removed site back.
        if claim.record.step == .plan, claim.record.removedSites?.isEmpty == false {
            unlink(claim.uploadPath)
        }
        for (name, files) in uploads where name != "policyFile" {
            for (index, bytes) in files.enumerated() {
                try claim.folder.write(bytes, as: "\(name)-\(index)")
            }
        }
    }

    private static func uploads(of form: FileForm, for step: ClaimOperation) throws -> [String:
        [[UInt8]]]
    {
        let names: [String] = ClaimOperation.uploads.filter { step.fields[$0] != nil }
        let texts: [(String, [UInt8])] = names.map { ($0, Array(form.values.exact($0).utf8)) }
            .filter { !$1.isEmpty }
        let all: [String: [[UInt8]]] = Dictionary(
            grouping: zip(form.fileFields, form.files.map(\.bytes)) + texts, by: \.0
        ).mapValues { $0.map(\.1) }
        for (name, files) in all {
            let limit: Int = !names.contains(name) ? 0 : name == "factors" ? 5 : 1
            guard files.count <= limit else {
                throw Invalid(
                    name,
                    Phrase("The number of files here is limited to {limit}.", ["limit": limit]))
            }
            guard files.allSatisfy({ $0.count <= PhotoEncoder.byteLimit }) else {
                throw Invalid(
                    name, Phrase("A file can have 20 MB. Compress a larger table as ZIP."))
            }
        }
        return all
    }

    private static func request(_ values: FormValues, at now: Timestamp) throws -> ClaimRequest {
        let isYear: Bool = values["from"].isEmpty && values["through"].isEmpty
        let texts: [String] =
            isYear
            ? [values["year"] + "-01-01", values["year"] + "-12-31"]
            : [values["from"], values["through"]]
        let days: [Timestamp] = texts.compactMap { Moment(argument: $0)?.timestamp }
        let field: String = isYear ? "year" : "from"
        guard days.count == 2 else {
            throw Invalid(
                field,
                isYear
                    ? Phrase("Enter a year, such as 2025.")
                    : Phrase("Enter the first and the last day."))
        }
        do {
            return try ClaimRequest(
                beneficiary: values["beneficiary"],
                period: Period(
                    start: days[0], end: Timestamp(days[1].rawValue + Timestamp.secondsPerDay)),
                policy: ClaimPolicy.builtIn[0], at: now)
        } catch {
            var problems: [String: String] = [:]
            problems["beneficiary"] = error.problems[.beneficiary]?.localized
            problems[field] = error.problems[.period]?.localized
            throw Invalid(problems: problems)
        }
    }

    /// Fields that are not sent keep their values.
    private mutating func takeChoices(_ values: FormValues) throws {
        var problems: [String: String] = [:]
        if values.filled("contribute") != nil {
            claim.record.contribute = values.number("contribute", &problems) ?? 0
        }
        if values.filled("country") != nil {
            claim.record.country = values.country("country", &problems)?.code.description
        }
        for name in ["add", "redeemAgain"] where !["yes", "no", ""].contains(values[name]) {
            problems[name] = Phrase("Choose one of the options.").localized
        }
        guard problems.isEmpty else { throw Invalid(problems: problems) }
        if uploads["consumption"] != nil || values.filled("add") != nil {
            claim.record.addsSites = values["add"] == "yes"
        }
        claim.record.removedSites = values.all("removeSite").filter { !$0.isEmpty }
        if let answer = values.filled("redeemAgain") { claim.record.redeemsAgain = answer == "yes" }
        // A column that was chosen for another file would switch off the checks of this one.
        if uploads["consumption"] != nil || values.filled(ReadChoices.completeName) != nil {
            claim.record.choices = ReadChoices()
        }
        for choice in ReadChoice.allCases {
            let sent: [String] = choice.fieldNames.flatMap(values.all)
            if !sent.isEmpty { claim.record.choices[choice] = sent.filter { !$0.isEmpty } }
        }
        if let file = uploads["policyFile"]?.first {
            claim.record.request.policy = try ClaimPolicy(file: file)
        } else if let name = values.filled("policy") {
            guard let policy = ClaimPolicy.builtIn.first(where: { $0.name == name }) else {
                throw Invalid("policy", Phrase("Choose one of the options."))
            }
            claim.record.request.policy = policy
        }
        if let word = values.filled("minGrade") {
            guard let grade = ClaimGrade(rawValue: word) else {
                throw Invalid("minGrade", Phrase("Choose one of the options."))
            }
            claim.record.request.policy.minGrade = grade
        } else if !values.all("minGrade").isEmpty, uploads["policyFile"] == nil {
            claim.record.request.policy.minGrade = nil
        }
    }
}

extension ClaimForm.Invalid {
    fileprivate init(_ field: String, _ problem: Phrase) {
        self.init(problems: [field: problem.localized])
    }
}

extension StoredClaim {
    package func download(_ file: String) throws -> Download {
        guard ClaimOperation.files.contains(file),
            let handle = FileHandle(forReadingAtPath: folder.prefix + file)
        else { throw UnreadableDocument(.unknown) }
        return Download(
            handle,
            name: "\(CivilDay((record.request.period.upperBound - 1).timestamp).year)-\(file)")
    }
}
