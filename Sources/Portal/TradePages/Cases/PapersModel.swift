import Client
import Ledger
import LedgerSchema
import Localization
import Markup
import PortalCore
import PortalKit
import Primitives
import Wire
import Workflows

/// Papers about devices, with the reasons for a closer look at some of them.
struct PapersModel {
    private static let pageSize: Int = 25
    /// The number of an owner's latest papers that are searched for declined devices.
    private static let earlierPapers: Int = 50

    let thread: DocumentThread
    let declined: DeviceRanges
    /// The doubtful ones first, and then the largest.
    var devices: [V1.Device]
    var findings: [DeviceID: [HTML]] = [:]
    /// The devices with open findings of the screen. Only a reviewer's model has any.
    var flagged: Set<DeviceID> = []
    var reports: [DeviceID: ScreenReport] = [:]
    var pageNumber: Int = 1
    /// The private fields of the shown devices, for their owner and its chosen reviewer.
    var profiles: [DeviceID: [String: String]] = [:]
    /// The first days of waiting energy that the usual first day would leave out.
    var earlyDays: [Timestamp] = []
    /// The Wh that an approval of all devices would issue, from the proposed day.
    var issuedByAll: UInt64?
    var waiting: [DeviceID: UInt64] = [:]
    /// Whether the network has announced approvals, for which older reviews do not count.
    var needsCoverage: Bool = false
    var months: [DeviceID: [V1.DeviceMonth]] = [:]

    var shown: ArraySlice<V1.Device> {
        devices.dropFirst((pageNumber - 1) * Self.pageSize).prefix(Self.pageSize)
    }

    var pageCount: Int { max(1, (devices.count + Self.pageSize - 1) / Self.pageSize) }

    func isApproved(_ device: V1.Device) -> Bool {
        device.review?.document == thread.number && (device.coverage != nil || !needsCoverage)
    }

    func isDoubtful(_ device: V1.Device) -> Bool {
        findings[device.id] != nil || flagged.contains(device.id)
    }

    /// The first day with energy of the devices that wait, if the usual first day would leave
    /// it out. What a paused device has reported is under suspicion, so nothing is proposed for it.
    var proposedFirstDay: Timestamp? {
        guard devices.allSatisfy({ $0.pausedByRecall == nil }), let day = earlyDays.min() else {
            return nil
        }
        // One day holds for all devices, and must not shorten any approval.
        return devices.map(Self.usualFirstDay).reduce(day, min)
    }

    private static func usualFirstDay(of device: V1.Device) -> Timestamp {
        CivilDay(device.coverage?.firstDay ?? device.registered).start
    }

    static func load(
        _ thread: DocumentThread, _ named: DeviceRanges, on page: some VisitorPage
    ) async throws -> PapersModel {
        let client: NodeClient = page.client
        let devices: [V1.Device] = try await client.devices(named.devices).values.sorted {
            ($1.capacityWatts, $0.id) < ($0.capacityWatts, $1.id)
        }
        var model: PapersModel = PapersModel(
            thread: thread, declined: thread.declinedDevices, devices: devices)
        if devices.contains(where: { $0.review != nil && $0.coverage == nil }) {
            model.needsCoverage = try await client.startOfApprovals() != nil
        }
        model.flagged = try await Set(page.flaggedDevices().map(\.device))
        try await model.findWaiting(among: named, on: page)
        try await model.findLookAlikes(client)
        if page.visitor.isReviewer { try await model.findEarlierDeclines(on: page) }
        let inPapers: DeviceRanges? = thread.first.devices()
        for device in devices {
            if device.suspension != nil { model.note(tr("It is suspended."), on: device) }
            if inPapers?.contains(device.id) == false {
                model.note(
                    tr("The papers do not name it, and no standing approval has covered it."),
                    on: device)
            } else if device.entry > thread.first.header.entry, !model.isApproved(device) {
                model.note(
                    tr("It was changed after these papers, so the owner must send new ones."),
                    on: device)
            }
        }
        model.devices = devices.filter(model.isDoubtful) + devices.filter { !model.isDoubtful($0) }
        return model
    }

    mutating func show(page number: Int, _ client: NodeClient) async throws {
        pageNumber = min(max(1, number), pageCount)
        months = try await client.latestMonths(
            of: shown.filter { $0.readCount > 0 }.map(\.id).sorted())
    }

    mutating func prepareDecision(on page: some VisitorPage) async throws {
        reports = try await page.screenReports(of: Array(shown))
        guard waiting.values.contains(where: { $0 > 0 }) else { return }
        let owner: AccountID = thread.first.header.author
        let all: DeviceRanges = .init(devices.map(\.id))
        let now: Timestamp = page.context.clock.now
        let days: [DeviceID: Timestamp] = try await page.pages.node.chain.read {
            try $0.firstWaitingDays(of: owner, among: all, at: now)
        }
        earlyDays = devices.compactMap { device in
            days[device.id].flatMap { $0 < Self.usualFirstDay(of: device) ? $0 : nil }
        }
        do {
            issuedByAll = try await page.business.reviews.wattHours(
                issuedByApproving: devices, on: thread.first, from: proposedFirstDay)
        } catch ClientFailure.refused {
            // The confirmation gives the reason.
        }
    }

    /// An owner shows these by naming a device. Anybody could name another's, though.
    mutating func loadProfiles(on page: some VisitorPage) async throws {
        let papers: V1.DocumentHeader = thread.first.header
        let named: DeviceRanges? = thread.first.devices()
        var visible: [V1.Device] = shown.filter {
            $0.owner == papers.author && named?.contains($0.id) == true
        }
        if case let reviewer = page.visitor.account, reviewer != papers.author {
            let isActive: Bool = try await page.pages.node.chain.read {
                try $0.ledgerState.standing(ofReviewer: reviewer) == .active
            }
            let access: ReviewerAccess = .init(
                reviewer: reviewer, papers: papers, declined: declined)
            visible = isActive ? visible.filter(access.includes) : []
        }
        let numbers: [DeviceID] = visible.map(\.id)
        let fields: [[String: String]] = try await page.pages.node.deviceProfiles(
            numbers, page.context.clock.now)
        profiles = Dictionary(uniqueKeysWithValues: zip(numbers, fields))
    }

    private mutating func findWaiting(among named: DeviceRanges, on page: some VisitorPage)
        async throws
    {
        let owner: AccountID = thread.first.header.author
        let now: Timestamp = page.context.clock.now
        for device in try await page.pages.node.chain.read({
            try $0.progress(of: owner, among: named, at: now)
        }) {
            waiting[device.id] = device.waiting
            guard device.held > 0 else { continue }
            findings[device.id, default: []].append(
                tr(
                    "{energy} kWh are unusually high, and need <a>a review of their own</a>.",
                    ["energy": PhraseValue.number(device.held.thousandth)], link: .reviews))
        }
    }

    /// New or revised papers must not hide that this reviewer has declined a device before.
    private mutating func findEarlierDeclines(on page: some VisitorPage) async throws {
        let papers: V1.DocumentHeader = thread.first.header
        let reviewer: AccountID = page.visitor.account
        let numbers: [LogIndex] = try await page.pages.node.chain.read { chain in
            try chain.papers(of: reviewer).filter {
                $0.thread == $0.number && $0.author == papers.author && $0.number < papers.number
            }.map(\.number)
        }
        var threads: [DocumentThread] = [thread]
        if !numbers.isEmpty {
            threads += try await page.business.threads(Array(numbers.prefix(Self.earlierPapers)))
        }
        var open: Set<DeviceID> = .init(devices.filter { !isApproved($0) }.map(\.id))
        open.subtract(declined.devices)
        for earlier in threads {
            for id in earlier.devices(declinedAfter: earlier.number).devices
            where open.remove(id) != nil {
                findings[id, default: []].append(
                    tr("You declined <a>its earlier papers</a>.", link: .paper(earlier.number)))
            }
        }
    }

    private mutating func note(_ finding: HTML, on device: V1.Device) {
        findings[device.id, default: []].append(finding)
    }

    private mutating func findLookAlikes(_ client: NodeClient) async throws {
        let found: LookAlikes = try await LookAlikes(of: devices, client)
        for (device, twin) in found.twins {
            findings[device, default: []].append(
                tr(
                    """
                    It may be registered twice: <a>{id}</a> has the same position, capacity and \
                    commissioning date.
                    """, ["id": twin.description], link: "/devices/\(twin)"))
        }
        for device in found.tooCommon {
            findings[device, default: []].append(
                tr("Thousands of devices have the same position, capacity and commissioning date."))
        }
    }
}
