import Foundation
import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Wire

extension RefusalExamples {
    /// Something that is done with a day that waits for a review.
    private static func held(
        _ example: @escaping @Sendable (inout LedgerHarness, AppliedTransaction) throws -> Void
    ) -> Example {
        { ledger in
            ledger = try Reviewed.network()
            let day = [Reviewed.day("2022-09-07", 900_000)]
            let evidence = try ledger.submit(day, deferred: true)
            try example(&ledger, evidence)
        }
    }

    static let reviews: [RefusalCode: Example] = [
        .evidenceHeld: held {
            try $0.apply(
                Reviewed.mint($1), as: Inhabited.developer, by: "developer",
                reads: $1.transaction.reads)
        },
        .evidenceNotHeld: held {
            for _ in 1...2 {
                try $0.apply(Reviewed.review($1, .release), as: Reviewed.auditor, by: "auditor")
            }
        },
        // It had brought the owner in.
        .reviewerNotIndependent: held {
            try $0.apply(Reviewed.review($1, .release), as: Inhabited.initiative, by: "initiative")
        },
        .verdictInvalid: held {
            try $0.apply(Reviewed.review($1, .unspecified), as: Reviewed.auditor, by: "auditor")
        },
        .aboveExpected: held { ledger, _ in
            try ledger.submit([Reviewed.day("2022-09-08", 900_000)])
        },
        .aboveDerived: {
            $0 = try Inhabited.network(parameters: GenesisDocument.newParameters)
            let lantern = SampleNetwork.device("lantern") {
                ($0.capacityWatts, $0.source) = (5, .paymentEvent)
                ($0.latitudeE2, $0.longitudeE2) = (650, 350)
            }
            try $0.apply(
                SampleNetwork.devices([lantern]), as: Inhabited.developer, by: "developer")
            try $0.submit([SampleNetwork.history(3, "2022-09-01", "2022-09-02", 30)])
        },
    ]
}
