import Gateway
import Ledger
import LedgerSchema
import Primitives
import Testing
import Wire

@Suite("Parameters that are weaker than in production")
struct WeakSettingTests {
    private let now = Timestamp(1_800_000_000)

    private func weak(_ change: (inout ProtoParameters) -> Void) -> [WeakSetting] {
        var parameters = GenesisDocument.newParameters.forProduction(
            approvalsFrom: now, isShared: false)
        change(&parameters)
        return WeakSetting.all(in: parameters, at: now)
    }

    @Test("Production has none, also while its devices have time to be approved")
    func production() {
        #expect(weak { _ in }.isEmpty)
        #expect(weak { $0.approvalsFrom += ProtoParameters.approvalNoticeSeconds }.isEmpty)
        #expect(weak { $0.accountAllowanceWh = 0 }.isEmpty)
    }

    @Test("Each weaker value is named, and only missing approvals or notice make a trial")
    func weaker() {
        #expect(weak { $0.minimumDelaySeconds = 0 } == [.noNotice])
        #expect(weak { $0.minimumDelaySeconds -= 1 } == [.shortNotice])
        #expect(weak { $0.approvalsFrom = 0 } == [.noApprovals])
        #expect(weak { $0.approvalsFrom *= 2 } == [.lateApprovals])
        #expect(weak { $0.accountAllowanceWh += 1 } == [.largeAllowances])
        #expect(weak { $0.sponsorAllowanceWh += 1 } == [.largeAllowances])
        #expect(weak { $0.reviewerWatts = 0 } == [.unlimitedReviewers])
        #expect(weak { $0.historyLimitSeconds += 1 } == [.longHistory])
        let trial = WeakSetting.all(in: GenesisDocument.newParameters, at: now)
        #expect(trial.filter(\.makesTrial) == [.noNotice, .noApprovals])
        #expect(trial.filter { !$0.makesTrial } == [.longHistory])
    }

    @Test("Pages follow the parameters in force", arguments: ["/", "/lots", "/manual", "/nowhere"])
    func pages(path: String) async throws {
        let trial = GenesisDocument.newParameters
        let production = trial.forProduction(approvalsFrom: Timestamp(1), isShared: false)
        var gateway = try MemoryGateway.sample()
        for (old, new) in [(trial, production), (production, trial)] {
            gateway.parameterRecords = [
                ParametersRecord(effective: now, status: .pending, value: new),
                ParametersRecord(effective: Timestamp(0), status: .inForce, value: old),
            ]
            let page = try await fetch(path, from: gateway)
            #expect(page.body.contains("This is a trial network") == (old == trial))
        }
    }
}
