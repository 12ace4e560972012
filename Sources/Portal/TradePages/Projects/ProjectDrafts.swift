import Client
import Ledger
import LedgerSchema
import Localization
import PortalCore
import Primitives

/// Suggests project pages from an owner's device table.
struct ProjectDrafts {
    /// The devices of one page.
    private struct Group {
        var devices: [DeviceID] = []
        var story: String?
        var goals: Set<String> = []
    }

    private static let nameLimit: Int = 20

    private var byName: [String: [Group]] = [:]
    private var all: [Group] = []

    /// Devices must be added in ascending order.
    mutating func add(_ device: DeviceID, _ profile: ProjectProfile) {
        Self.add(device, profile, to: &byName[profile.name, default: []])
        Self.add(device, profile, to: &all)
    }

    /// Drafts for each project name, the largest first, and then for all devices.
    var pages: [ProjectPresentation] {
        var namesBySize: [Int: [String]] = [:]
        for (name, groups) in byName {
            namesBySize[groups.reduce(0) { $0 + $1.devices.count }, default: []].append(name)
        }
        let names: [String] = namesBySize.sorted { $0.key > $1.key }.flatMap { $0.value.sorted() }
        let named: [ProjectPresentation] = names.prefix(Self.nameLimit).flatMap { name in
            byName[name, default: []].map { Self.page(name, $0) }
        }
        return names.count > 1 ? named + all.map { Self.page("", $0) } : named
    }

    private static func add(_ device: DeviceID, _ profile: ProjectProfile, to groups: inout [Group])
    {
        if groups.isEmpty || groups.last?.devices.count == Int(ProjectPresentation.deviceLimit) {
            groups.append(Group())
        }
        let last: Int = groups.count - 1
        groups[last].devices.append(device)
        if groups[last].story == nil { groups[last].story = profile.story }
        if let goals = profile.goals { groups[last].goals.insert(goals) }
    }

    private static func page(_ name: String, _ group: Group) -> ProjectPresentation {
        var page: ProjectPresentation = ProjectPresentation()
        page.name = name
        page.devices = DeviceRanges(group.devices)
        page.sellsSpot = true
        page.story = group.story ?? ""
        for text in group.goals.map({ $0.lowercased() }) {
            let numbers: [Int] = text.split { !$0.isNumber }.compactMap { Int($0) }
            page.goals.formUnion(
                DevelopmentGoal.allCases.filter {
                    numbers.contains($0.rawValue)
                        || text.contains($0.phrase.description.lowercased())
                })
        }
        return page
    }
}
