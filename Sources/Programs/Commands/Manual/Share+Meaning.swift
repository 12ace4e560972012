import FairShares

extension Share {
    /// The thing that it counts, in Markdown for the manual.
    var meaning: String {
        switch self {
        case .requests: "requests in progress"
        case .inboxRequests: "requests in progress at [inboxes](Inboxes.md)"
        case .arrivingFiles: "MB of the portal's requests in progress"
        case .receivedFiles: "MB of the portal's requests in a day"
        case .forms: "forms in an hour, including logins"
        case .pendingTransactions: "MB of transactions that are not final yet"
        case .transactions: "MB of transactions in a day"
        case .profiles: "MB of new profiles in a day"
        case .documents: "[documents](Documents.md) in a day, uploaded or only signed"
        case .threadDocuments: "documents in one sale or case"
        case .publicDocuments: "MB of project pages"
        case .privateDocuments: "MB of private documents, and as much again for second copies"
        case .uploads: "uploads that are not recorded yet"
        case .uploadFiles: "MB of them, and as much again for lists of refused rows"
        case .reportFiles: "MB of [claims](../Claims.md) and their reports"
        case .confirmationMails: "mails in a day that confirm an address"
        case .applications: "applications in a day"
        case .moves: "requests in a day to move an account here"
        case .abuseReports: "reports of abuse in an hour"
        case .waitingApplications: "applications that wait, for up to 90 days"
        case .waitingMoves: "moves that wait, for up to 14 days"
        case .waitingAbuseReports: "reports of abuse that wait, for up to 90 days"
        case .applicationFiles: "MB of applicants' papers"
        }
    }
}
