package import Localization
package import Primitives

/// The first thing that must change before some recorded energy is issued.
package enum WaitingReason: String, CaseIterable, Sendable {
    case ready, noPapers, approvalEnded, reviewerInactive, notCovered, declined, question
    case withReviewer, unusuallyHigh, withAttestors, paused, suspended

    /// Whether the owner's remedy is to send papers.
    package var needsPapers: Bool {
        [.noPapers, .approvalEnded, .reviewerInactive, .notCovered, .declined].contains(self)
    }

    package var phrase: Phrase {
        switch self {
        case .ready: Phrase("Ready to be issued")
        case .noPapers: Phrase("No papers yet")
        case .approvalEnded: Phrase("Needs new papers")
        case .reviewerInactive: Phrase("Needs another reviewer")
        case .notCovered: Phrase("Outside the approval")
        case .declined: Phrase("Papers declined")
        case .question: Phrase("The reviewer has written")
        case .withReviewer: Phrase("With the reviewer")
        case .unusuallyHigh: Phrase("Unusually high")
        case .withAttestors: Phrase("With the attestors")
        case .paused: Phrase("Paused by a recall")
        case .suspended: Phrase("Suspended")
        }
    }
}

/// How far a device's energy has come on its way to certificates. Energy is in Wh.
package struct DeviceProgress: Sendable {
    package let id: DeviceID
    package let owner: AccountID
    package let watts: UInt64
    package let recorded: UInt64
    package var isApproved: Bool = false
    /// The reason why ``blocked`` waits, or why new energy would. Nil if there is none.
    package var obstacle: WaitingReason?
    /// Papers before this entry cannot remove the obstacle.
    package var papersFrom: UInt64 = 0
    /// The papers or the recall that the obstacle is about.
    package var subject: LogIndex?
    package var blocked: UInt64 = 0
    package var held: UInt64 = 0
    package var unattested: UInt64 = 0
    package var ready: UInt64 = 0

    package init(_ id: DeviceID, owner: AccountID, watts: UInt64, recorded: UInt64) {
        self.id = id
        self.owner = owner
        self.watts = watts
        self.recorded = recorded
    }

    /// Whether new papers could remove its obstacle.
    package var takesPapers: Bool {
        obstacle?.needsPapers == true || obstacle == .paused && papersFrom < .max
    }
    package var waiting: UInt64 { blocked + held + unattested + ready }
    package var issued: UInt64 { recorded - min(recorded, waiting) }
}

/// The facts from which an overview tells how far an account has come.
package struct AccountMilestones: Sendable {
    package var hasProject: Bool = false
    package var hasSold: Bool = false
    /// Whether its sponsor has a project page, and may sell for it.
    package var sellsThroughSponsor: Bool = false
    package var hasReport: Bool = false
    package var hasReviewed: Bool = false
    package var hasSponsored: Bool = false
    package var isRegistrar: Bool = false
    package var hasAnsweredRequest: Bool = false
    package var networkHasReviewer: Bool = false
    /// Its latest purchases and sales, except those that the ledger shows to have ended.
    package var openSales: [LogIndex] = []
    /// The cancelled ones among them whose D-RECs it still holds, although others produced them.
    package var unreturnedSales: Set<LogIndex> = []
    /// Its latest purchases for which only the documents tell whether an invoice is open.
    package var invoicedPurchases: [LogIndex] = []
    /// Whether there may be more of those.
    package var hasOlderPurchases: Bool = false

    package init() {}
}
