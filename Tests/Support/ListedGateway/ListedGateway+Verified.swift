import Foundation
import LedgerSchema
import Primitives
import SwiftProtobuf
import Wire

/// One of each list that verified energy has.
extension ListedGateway {
    var listedVerifications: [AttestedSubmission] {
        [
            AttestedSubmission(
                entry: LogIndex(9),
                value: .with {
                    ($0.account, $0.project, $0.count, $0.wattHours) = (3, 104, 1, 12_000_000)
                    $0.time = 1_640_995_200
                    $0.readsRoot = Data(repeating: 7, count: 32)
                    $0.attestations = [.with { ($0.account, $0.entry) = (2, 10) }]
                })
        ]
    }

    var listedOffers: [OfferRecord] {
        [
            OfferRecord(
                entry: LogIndex(11),
                value: .with {
                    ($0.seller, $0.whole) = (3, true)
                    $0.terms.range = ProtoRange(eacs: 104, 2021, 1, 2)
                    ($0.terms.price, $0.terms.least) = (85_000_000, 1)
                    $0.terms.until = 1_672_531_200
                })
        ]
    }

    var listedCertificates: [CertificateRecord] {
        [
            CertificateRecord(
                series: SeriesID(project: PoolID(104), vintage: 2021), first: 1,
                value: .with {
                    ($0.last, $0.programme, $0.number, $0.block) = (4, 3, 501, "NJ 2021")
                    $0.issued = 1_640_995_200
                    $0.document = Data(repeating: 8, count: 32)
                }, retired: nil)
        ]
    }

    var listedAttestors: [AttestorRecord] {
        [AttestorRecord(id: AccountID(2), value: .with { $0.until = 1_672_531_200 })]
    }
}
