import Foundation
import Ledger
import LedgerSchema
import Localization
import Primitives
import Testing
import Wire

@testable import FleetPages
@testable import PortalCore
@testable import PortalImports
@testable import PortalKit
@testable import PortalSamples
@testable import PortalSite

@Suite("The overview")
struct OverviewTests {
    private func model(_ kind: ProtoAccountKind, scale: UInt64 = 0) throws -> OverviewModel {
        let account = try FleetSamples.account(2, "Acme", kind, scale: scale)
        return OverviewModel(now: FleetSamples.now, account: account, totals: account.totals)
    }

    private func expect(_ model: OverviewModel, shows texts: String...) {
        let page = OverviewView(model: model).page.text
        for text in texts { #expect(page.contains(text)) }
        expectTranslated { OverviewView(model: model).page }
    }

    @Test("An aggregator sees the sums of all clients, and acts for a client to fix its problem")
    func aggregator() throws {
        var model = try model(.aggregator)
        model.clients = try (1...9).map {
            try FleetSamples.account($0 + 2, "Farm \($0)", scale: $0)
        }
        for index in 0..<6 {
            model.clients[index].latestFile = FleetSamples.file(.done, refused: 86)
        }
        model.totals = FleetSamples.totals(45)
        model.totals.devices.counts[.silent] = 15
        model.clients[1].totals.devices.counts[.silent] = 15
        expect(
            model, shows: "9 clients · 150 devices", "Issued for 2026 4,275 kWh Generation at 95%",
            "Devices reporting 135 of 150 (90%)", "15 belong to Farm 2.",
            "Farm 1 · 86 rows of june.csv were refused", "1 more item concerns your clients",
            "9 clients 150 4,275 95% 2,700", "1–8 of 9 Show all", "Available, with clients")
        #expect(OverviewView(model: model).page.markup.contains(#"name="to" value="/my/jobs/7""#))
    }

    @Test("A delegate gets only the tasks that its roles allow, and no way to others' certificates")
    func delegate() throws {
        var model = try model(.aggregator)
        model.clients = [try FleetSamples.account(3, "Farm", scale: 1)]
        model.totals = model.clients[0].totals
        model.clients[0].totals.work = [.requestsToAnswer: 1, .rejectedReviews: 1]
        let tasks: [(KeyRoles, shown: String, hidden: String)] = [
            (.metering, "Readings were rejected", "A buyer asks"),
            (.trading, "A buyer asks", "Readings were rejected"),
        ]
        for (roles, shown, hidden) in tasks {
            model.clients[0].roles = roles
            expect(model, shows: shown, "0 kWh in your own account", "View by client")
            let text = OverviewView(model: model).page.text
            #expect(!text.contains(hidden) && !text.contains("own certificates"))
        }
        model.account.totals = model.totals
        model.reminders = [.pendingRecovery(mayCancel: false)]
        expect(model, shows: "View your own certificates", "Tell one of the account’s")
    }

    @Test("Faulty certificates are in the balance, but neither available nor redeemed")
    func buyer() throws {
        var model = try model(.buyer)
        let held = Dictionary(uniqueKeysWithValues: zip(HoldingState.allCases, UInt64(1)...))
        model.totals.vintages = [VintageTotals(2025, held: held), VintageTotals(2026, held: held)]
        model.account.totals = model.totals
        expect(
            model, shows: "Available 2 kWh 4 kWh more for sale", "Redeemed 12 kWh All years",
            "8 kWh are recalled", "16 kWh redeemed, but doubted", "Total 110 kWh")
        #expect(!OverviewView(model: model).page.text.contains("Devices reporting"))
    }

    @Test("An owner's failures come first", arguments: [Job.State.preview, .stopped])
    func owner(state: Job.State) throws {
        var model = try model(.developer, scale: 1)
        for kind in OpenWork.allCases { model.account.totals.work[kind] = 3 }
        model.account.sources = [.init(name: "erp", hasFailed: true, jobWithRefusals: 4)]
        model.account.latestFile = FleetSamples.file(state)
        model.hasUnprintedSheet = true
        model.orders = [(Phrase("Closed"), true), (Phrase("Closed"), false)]
        model.endedReservations = [(LogIndex(4), Phrase("The target is met."))]
        expect(
            model, shows: "Needs attention Readings from erp could not be fetched", "june.csv",
            "3 reservations are waiting", "Print the recovery sheet", "The target is met.")
    }

    @Test(
        "Those who work for others see exact counts",
        arguments: [
            (ProtoAccountKind.auditor, OpenWork.verificationsToAttest, "Uploads to attest"),
            (.meteringOperator, .reviewsToDecide, "Unusual uploads to review"),
            (.registry, .registryRequests, "Requests to answer"),
            (.registry, .certificatesToRetire, "Certificates to retire"),
        ])
    func duties(kind: ProtoAccountKind, duty: OpenWork, label: String) throws {
        var model = try model(kind)
        model.totals.work[duty] = 7_999
        #expect(!OverviewView(model: model).page.text.contains("7,999"))
        model.duties = [duty]
        expect(model, shows: "\(label) 7,999", "Your next step")
    }

    @Test("An administrator sees the network, applications and pending accounts")
    func administrator() throws {
        var model = try model(.initiative)
        (model.duties, model.applications) = ([.pendingAccounts], 2)
        model.totals.work[.pendingAccounts] = 201
        model.network = .init(certifiedWattHours: 5_000_999, accounts: 300, devices: 12)
        expect(
            model, shows: "Issued on this network 5,000 kWh", "2 people have applied",
            "201 accounts are waiting for approval")
    }

    @Test(
        "A new account is shown its first steps", arguments: [ProtoAccountKind.buyer, .aggregator])
    func beginning(kind: ProtoAccountKind) throws {
        var model = try model(kind)
        model.account.status = .pending
        expect(model, shows: "0 of", "Your turn", "not approved yet")
    }

    @Test("Only a user who may sell is led to publish, and a client is offered both ways")
    func selling() throws {
        var model = try model(.developer, scale: 1)
        let device = DeviceProgress(DeviceID(1), owner: AccountID(2), watts: 1, recorded: 95_000)
        model.progress = .init([device])
        model.possibleSeller = "Agent"
        #expect(model.isAboutToPublish)
        #expect(OverviewView(model: model).page.markup.contains("/my/people#delegates"))
        model.isClient = true
        model.account.roles = [.devices, .metering]
        #expect(!OverviewView(model: model).page.markup.contains("/my/projects/new"))
    }

    @Test("A declined device does not keep its owner from publishing")
    func declined() throws {
        var model = try model(.developer, scale: 1)
        var device = DeviceProgress(DeviceID(1), owner: AccountID(2), watts: 1, recorded: 95_000)
        device.obstacle = .declined
        device.blocked = 5_000
        model.progress = .init([device])
        model.progress.approvalsFrom = Timestamp(1)
        #expect(!model.isAboutToPublish)
        let markup = OverviewView(model: model).page.markup
        #expect(markup.components(separatedBy: #"href="/my/projects/new""#).count == 3)
    }

    @Test("An aggregator that may not sell is led to invite its clients")
    func invitation() throws {
        var model = try model(.aggregator)
        let device = DeviceProgress(DeviceID(1), owner: AccountID(3), watts: 1, recorded: 95_000)
        model.progress = .init([device])
        model.clients = [try FleetSamples.account(3, "Farm", scale: 1)]
        model.clients[0].roles = [.devices, .metering]
        #expect(model.nextOfChecklist == nil)
        let key = "c960f5f66a8e3c594ba86e9b6fd357c79d5b108da1cd6dfcebf603768cbad2f2"
        model.clients[0].invitation = PublicKey(hex: key)
        #expect(model.nextOfChecklist?.action.path.text == "/my/clients")
    }

    @Test("The parts of the waiting energy add up, by client and in the table")
    func parts() throws {
        var model = try model(.aggregator)
        model.clients = try (3...9).map { try FleetSamples.account($0, "Farm \($0)") }
        let devices: [DeviceProgress] = (UInt64(3)...9).map {
            var device = DeviceProgress(
                DeviceID($0), owner: AccountID($0), watts: 1, recorded: $0 * 1_000)
            device.obstacle = .noPapers
            device.blocked = device.recorded
            return device
        }
        model.progress = .init(devices)
        model.listedDevices = [devices[6]]
        model.otherWaitingClients = 2
        expect(model, shows: "D8 · 8 kWh", "2 more devices · 7 kWh", "6 more devices 0 33")
    }

    @Test("A registry that is not a registrar yet has a step, and no link to requests")
    func registrar() throws {
        let model = try model(.registry)
        #expect(model.nextOfChecklist != nil)
        #expect(model.checklist.steps.last?.page == nil)
    }
}
