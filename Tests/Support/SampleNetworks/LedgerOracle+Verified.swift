import Foundation
import Ledger
import Primitives
import SwiftProtobuf
import Wire

/// Verified energy and money, added up from what happened.
extension LedgerOracle {
    /// L25: every watt-hour of an attested series stands, lacks evidence or was given up.
    func auditVerified() {
        var standing: [UInt64: [(series: SeriesID, place: Range<UInt64>)]] = [:]
        for applied in history {
            for event in applied.receipt.events {
                let frozen = event.energyFrozen
                for interval in frozen.intervals {
                    let place = (id(interval), interval.offset..<interval.offset + interval.length)
                    var before = joined(standing[frozen.verification] ?? [])
                    guard
                        let known = before.firstIndex(where: {
                            $0.series == place.0 && place.1.clamped(to: $0.place) == place.1
                        })
                    else {
                        expect(false, "what did not stand was frozen")
                        continue
                    }
                    let whole = before.remove(at: known).place
                    standing[frozen.verification] =
                        before + [
                            (place.0, whole.lowerBound..<place.1.lowerBound),
                            (place.0, place.1.upperBound..<whole.upperBound),
                        ]
                }
                let issued = event.energyIssued
                for interval in issued.filled {
                    standing[issued.verification, default: []].append(
                        (id(interval), interval.offset..<interval.offset + interval.length))
                }
                for issue in issued.issues {
                    standing[issued.verification, default: []].append(
                        (
                            SeriesID(project: PoolID(issue.project), vintage: issue.vintage),
                            issue.offset..<issue.offset + issue.length
                        ))
                }
            }
        }
        var places: [SeriesID: [Range<UInt64>]] = [:]
        for (key, value) in all(.verification, ProtoVerificationValue.self) {
            let own = self.places(value.standing, of: value)
            expect(
                joined(own).elementsEqual(joined(standing[key.word0] ?? []), by: ==),
                "\(key): other energy stands")
            for (series, place) in own { places[series, default: []].append(place) }
        }
        auditAwaited()
        let holes = Dictionary(grouping: all(.frozen, ProtoFrozenValue.self), by: \.key.series)
        for (key, value) in all(.series, ProtoSeriesValue.self) {
            let project = leaves[.project(key.series.project)]
                .flatMap { try? ProtoProjectValue(serializedBytes: $0) }
            let own = (holes[key.series] ?? []).map {
                $0.key.word2..<$0.key.word2 + $0.value.length
            }
            let frozen = own.reduce(0) { $0 + UInt64($1.count) }
            expect(frozen == value.frozenWattHours, "\(key): other holes")
            guard project?.kind == .attested else {
                expect(frozen == 0 && value.voidWattHours == 0)
                continue
            }
            let stands = places[key.series] ?? []
            let sum = stands.reduce(0) { $0 + UInt64($1.count) }
            expect(
                sum + frozen + value.voidWattHours == value.issuedWattHours,
                "\(key): energy without a place")
            let ordered = (stands + own).sorted { $0.lowerBound < $1.lowerBound }
            for (one, next) in zip(ordered, ordered.dropFirst()) {
                expect(one.upperBound <= next.lowerBound, "\(key): one watt-hour twice")
            }
        }
    }

    private typealias Place = (series: SeriesID, place: Range<UInt64>)

    /// L34: a hole is awaited exactly where some evidence keeps it, and no two keep the same.
    private func auditAwaited() {
        let kept = all(.verification, ProtoVerificationValue.self).flatMap {
            places($0.value.awaited, of: $0.value)
        }
        let holes = all(.frozen, ProtoFrozenValue.self).filter(\.value.awaited).map {
            Place($0.key.series, $0.key.word2..<$0.key.word2 + $0.value.length)
        }
        expect(joined(kept).elementsEqual(joined(holes), by: ==), "other holes are awaited")
        for (key, series) in all(.series, ProtoSeriesValue.self) {
            let sum = kept.filter { $0.series == key.series }.reduce(0) { $0 + $1.place.count }
            expect(series.awaitedWattHours == sum, "\(key): another sum of awaited energy")
        }
    }

    private func places(_ intervals: [ProtoAxisInterval], of value: ProtoVerificationValue)
        -> [Place]
    {
        intervals.map {
            (
                SeriesID(project: PoolID(value.project), vintage: $0.vintage),
                $0.offset..<$0.offset + $0.length
            )
        }
    }

    /// Ascending, without empty places, and with those that touch made one.
    private func joined(_ places: [Place]) -> [Place] {
        var all: [Place] = []
        for next in places.sorted(by: {
            ($0.series, $0.place.lowerBound) < ($1.series, $1.place.lowerBound)
        })
        where !next.place.isEmpty {
            if let last = all.last, last.series == next.series,
                last.place.upperBound == next.place.lowerBound
            {
                all[all.count - 1].place = last.place.lowerBound..<next.place.upperBound
            } else {
                all.append(next)
            }
        }
        return all
    }

    private func id(_ interval: ProtoSeriesInterval) -> SeriesID {
        SeriesID(project: PoolID(interval.project), vintage: interval.vintage)
    }

    /// L27 to L29: money is transferred or burnt, what is offered is listed, and what a registry
    /// has is not active.
    func auditMoney() {
        let supply = all(.supply, ProtoSupplyValue.self).first?.value ?? .init()
        let balances = all(.balance, ProtoBalanceValue.self).map(\.value.micro)
        expect(balances.allSatisfy { $0 > 0 })
        expect(balances.reduce(0, +) == supply.founded - supply.burnt, "money appeared or was lost")
        auditPayments()
        var listed = auditSales()
        for (key, offer) in all(.offer, ProtoOfferValue.self) {
            let range = offer.terms.range
            let id = SeriesID(project: PoolID(range.project), vintage: range.vintage)
            listed[id, default: 0] += range.last - range.first + 1
            let lot = leaves[.lot(id, first: DRECSerial(range.first))]
                .flatMap { try? ProtoLotValue(serializedBytes: $0) }
            expect(
                lot?.entry == key.word0 && lot?.last == range.last && lot?.owner == offer.seller
                    && lot?.status == .listed, "\(key): no lot is what it offers")
        }
        for (key, series) in all(.series, ProtoSeriesValue.self) {
            expect(listed[key.series] ?? 0 == series.listed, "\(key): another sum of offers")
        }
        let lots = Dictionary(grouping: all(.lot, ProtoLotValue.self), by: \.key.series)
        for (key, certificate) in all(.certificate, ProtoCertificateValue.self) {
            let (first, last) = ((key.word2 - 1) * 1_000 + 1, certificate.last * 1_000)
            for (lot, value) in lots[key.series] ?? []
            where lot.word2 <= last && value.last >= first {
                expect(value.status != .active, "\(key): a D-REC of a certificate is active")
            }
        }
    }

    /// L28, L29: who has what is the sum of what was paid; fees are the treasuries'.
    private func auditPayments() {
        let policies = all(.routePolicy, ProtoRoutePolicy.self).map(\.value)
        let treasuries = Set([AccountID.initiative.rawValue] + policies.map(\.treasury))
        func holder(_ account: UInt64) -> UInt64 { treasuries.contains(account) ? 0 : account }
        var (income, spending): ([UInt64: UInt64], [UInt64: UInt64]) = ([:], [:])
        var burnt: UInt64 = 0
        for event in history.flatMap(\.receipt.events) {
            let (moved, sold) = (event.unitsMoved, event.sold)
            income[holder(moved.to), default: 0] += moved.micro
            if moved.from > 0 { spending[holder(moved.from), default: 0] += moved.micro }
            expect(sold.buyerFee + sold.sellerFee == sold.burnt + sold.treasury, "fees were lost")
            spending[holder(sold.buyer), default: 0] += sold.gross + sold.buyerFee
            income[holder(sold.seller), default: 0] += sold.gross - sold.sellerFee
            income[0, default: 0] += sold.treasury
            burnt += sold.burnt
        }
        var balances: [UInt64: UInt64] = [:]
        for (key, value) in all(.balance, ProtoBalanceValue.self) {
            balances[holder(key.word0), default: 0] += value.micro
        }
        for (account, sum) in income {
            let left = sum - min(sum, spending[account] ?? 0)
            expect(balances[account] ?? 0 == left, "A\(account) has other money than it was paid")
        }
        expect(all(.supply, ProtoSupplyValue.self).first?.value.burnt ?? 0 == burnt)
    }
}
