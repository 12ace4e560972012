import Foundation

/// The folders of `Sources` that hold targets. A layer imports only itself and earlier layers.
enum Layer: String, CaseIterable {
    case system = "System"
    case core = "Core"
    case common = "Common"
    case energy = "Energy"
    case node = "Node"
    case web = "Web"
    case sdk = "SDK"
    case portal = "Portal"
    case programs = "Programs"

    private static let byTarget = Dictionary(
        uniqueKeysWithValues: allCases.flatMap { layer in layer.targets.map { ($0, layer) } })

    /// Nil for a module of another package.
    init?(of target: String) {
        guard let layer = Self.byTarget[target] else { return nil }
        self = layer
    }

    var targets: Set<String> {
        Set(Repository.names(in: "Sources/\(rawValue)").filter { !$0.contains(".") })
    }

    var laterTargets: Set<String> {
        Set(Self.allCases.drop { $0 != self }.dropFirst().flatMap(\.targets))
    }
}
