import Ledger
import Primitives
import SampleNetworks
import SwiftProtobuf
import Wire

extension RefusalExamples {
    /// The refusals of L31 to L34.
    static let claims: [RefusalCode: Example] = [
        .saleInvalid: {
            $0 = try School.network()
            try $0.apply(
                .closeDevice(.with { ($0.device, $0.buyer) = (1, 3) }), as: 3, by: "developer")
        },
        .claimedElsewhere: {
            $0 = try School.network()
            var device = SampleNetwork.device("deemed")
            device.countsFrom = time("2031-01-01").rawValue
            try $0.apply(SampleNetwork.devices([device]), as: 3, by: "developer")
            try $0.submit([SampleNetwork.history(4, "2023-05-01", "2023-05-02", 1_000)])
        },
        .correctionInvalid: {
            $0 = try School.network()
            let may = try $0.attested(School.month(5, 1_000))
            try $0.correct(may, by: School.month(4, 1_000))
        },
        .underSerial: {
            $0 = try School.network()
            try $0.issued(School.month(5, 1_000_000))
            try $0.apply(School.request(1, 1), as: 3, by: "developer")
            try $0.apply(
                SampleNetwork.retire([School.eacs(1, 1)], .correction), as: 3, by: "developer")
        },
    ]
}
