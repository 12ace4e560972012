import Foundation
import Gateway
import Ledger
import LedgerSchema
import Primitives
import Wire

/// What is told of the chain as a whole, and of its blocks.
enum ChainAnswers {
    /// Where the history begins that a node holds; null where it holds all of it.
    static let history = Kind<FinalHeader>.object {
        Field("afterBlock", .block) { $0.header.height }
        Field("firstEntry", .entry) { $0.header.logSize }
        Field("time", .milliseconds) { $0.header.timeMilliseconds }
    }

    static let status = Fields<(node: NodeStatus, network: NetworkIdentity)>("Status") {
        Field("network", network) { $0.network }
        Field("height", .block) { $0.node.height.rawValue }
        Field("headHash", .digest) { $0.node.headHash }
        Field("headTime", .milliseconds) { $0.node.headTimeMilliseconds }
        Field("logSize", .number) { $0.node.logSize }
        Field("logRoot", .digest) { $0.node.logRoot }
        Field("stateRoot", .digest) { $0.node.stateRoot }
        place.of { ($0.node.epoch, $0.node.view) }
        Field("authorities", .list(.text), "A name.") { $0.node.authorities }
        Field("pendingTransactions", .small) { $0.node.pendingTransactions }
        Field("ready", .flag) { $0.node.notReadyBecause == nil }
        Field("notReadyBecause", .optional(.text), "Why.") { $0.node.notReadyBecause }
        Field("advice", .text, "What the node's operator can do about it.") { $0.node.advice }
        Field("warning", .optional(.text), "Warnings from a node that is ready.") {
            $0.node.warning
        }
        Field("version", .text, "The program's version.") { $0.node.version }
        Field("history", .optional(history)) { $0.node.base }
    }

    static let place = Fields<(epoch: Epoch, view: View)> {
        Field("epoch", .number) { $0.epoch.rawValue }
        Field("view", .number) { $0.view.rawValue }
    }

    private static let network = Kind<NetworkIdentity>.object {
        Field("name", .text, "The network's name.") { $0.name }
        Field("hash", .digest) { $0.hash }
    }

    /// Reads are counted after the base; all the rest is of all time.
    static let totals = Fields<(all: NetworkTotals, base: FinalHeader?)>("Totals") {
        Field("accounts", .number) { $0.all.accounts }
        Field("devices", .number) { $0.all.devices }
        Field("projects", .number) { $0.all.projects }
        Field("reads", .number) { $0.all.reads }
        Field("issuedWattHours", .wattHours) { $0.all.issuedWattHours }
        SeriesRecord.statuses.of { (totals: (all: NetworkTotals, base: FinalHeader?)) in
            totals.all.byStatus
        }
        EnergyTotals.fields.of { (totals: (all: NetworkTotals, base: FinalHeader?)) in
            totals.all.energy
        }
        Field("transactions", .number) { $0.all.transactions }
        Field("height", .block) { $0.all.height }
        Field("history", .optional(history)) { $0.base }
    }

    static let statistics = Fields<NetworkStatistics>("Statistics") {
        Field("accountsByKind", counts("kind", Kind<ProtoAccountKind>.choice)) { $0.accountsByKind }
        Field("devicesByKind", counts("kind", Kind<ProtoDeviceKind>.choice)) { $0.devicesByKind }
        Field("devicesByCountry", counts("country", .country)) {
            $0.devicesByCountry.map { ($0.country.description, $0.count) }
        }
        Field("months", .list(.record(NetworkStatistics.Month.fields))) { $0.months }
        Field("issuedBeforeWattHours", .wattHours) { $0.issuedBefore.rawValue }
        Field("countries", .list(.record(NetworkStatistics.Country.fields))) { $0.countries }
    }

    private static func counts<Key: Sendable>(
        _ name: String, _ key: Kind<Key>
    ) -> Kind<[(kind: Key, count: UInt64)]> {
        let row = Kind<(kind: Key, count: UInt64)>.object {
            Field(name, key) { $0.kind }
            Field("count", .number) { $0.count }
        }
        return .list(row)
    }

    /// What an id means, and where it is found.
    typealias Found = (kind: String, id: String, path: String)

    static let found = Fields<Found>("Found") {
        Field("kind", .text, "What it is.") { $0.kind }
        Field("id", .text, "Its id.") { $0.id }
        Field("path", .text, "Its address.") { $0.path }
    }

    static let names = Fields<NameMatches>("Names") {
        Field("accounts", .list(.record(AccountRecord.fields))) { $0.accounts }
    }

    static let block = Fields<BlockRecord>("Block") {
        Field("hash", .digest) { $0.hash }
        Field("height", .block) { $0.header.height }
        place.of { (Epoch($0.header.epoch), View($0.header.view)) }
        Field("parentHash", .hash) { $0.header.parentHash }
        Field("time", .milliseconds) { $0.header.timeMilliseconds }
        Field("proposer", .small) { $0.header.proposer }
        Field("firstEntry", .entry) { $0.firstEntry.rawValue }
        Field("transactionCount", .number) { $0.transactionCount }
        Field("logSize", .number) { $0.header.logSize }
        Field("logRoot", .hash) { $0.header.logRoot }
        Field("stateRoot", .hash) { $0.header.stateRoot }
        Field("authoritiesHash", .hash) { $0.header.authoritiesHash }
        Field("nextAuthoritiesHash", .hash) { $0.header.nextAuthoritiesHash }
        Field("parametersHash", .hash) { $0.header.parametersHash }
        Field("finalization", finalization) { $0.finalization }
    }

    private static let finalization = Kind<ProtoFinalization>.object {
        place.of { (Epoch($0.epoch), View($0.view)) }
        Field("parentView", .number) { $0.parentView }
        Field("signers", .list(.small)) { $0.seats }
        Field("signatures", .list(.bytes)) { $0.signatures }
    }
}
