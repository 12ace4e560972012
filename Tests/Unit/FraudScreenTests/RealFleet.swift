import Foundation
import Intake
import Primitives
import Wire

@testable import FraudScreen

/// Measured fleets that others own, in the folder that `DREC_DATA` names.
struct RealFleet {
    static let root = ProcessInfo.processInfo.environment["DREC_DATA"] ?? ""

    let folder: String
    var plants: [Plant] = []
    var irradiance: [IrradiancePoint] = []

    init(_ name: String) throws {
        folder = "\(Self.root)/\(name)"
        let owners = try OwnersFile(table("owners")).owners
        let names = Set(owners.values).sorted()
        var rows = try RowFile.devices(table("devices"), batchSize: 1_000)
        var indices: [ExternalID: Int] = [:]
        for row in try rows.nextBatch()?.map({ try $0.get() }) ?? [] {
            let details = row.details
            let facts = ScreenedDevice.Facts(
                position: Position(
                    latitude: Double(details.latitudeE2) / 100,
                    longitude: Double(details.longitudeE2) / 100),
                kilowatts: Double(details.capacityWatts) / 1_000, isOnGrid: true,
                owner: names.firstIndex { $0 == owners[row.externalID] } ?? -1)
            indices[row.externalID] = plants.count
            plants.append(Plant(name: row.writtenName, facts: facts))
        }
        for file in ["taiwan-daily", "california-hourly", "single-hourly"] {
            var reads = try ReadRows(ReadFile(table(file)), batchSize: 10_000)
            while let batch = try reads.nextBatch() {
                for read in try batch.map({ try $0.get() }) {
                    guard let index = indices[read.externalID], let start = read.start else {
                        continue
                    }
                    plants[index].readings.append(
                        Plant.Reading(
                            seconds: start.rawValue..<read.end.rawValue,
                            wattHours: Double(read.nanoWattHours.wattHours.rawValue)))
                }
            }
        }
        for (place, days) in try IrradianceFile(table("irradiance")).days {
            var series = DailySeries()
            for (day, energy) in days { series.add(energy, on: day) }
            irradiance.append(
                IrradiancePoint(
                    position: Position(latitude: place.latitude, longitude: place.longitude),
                    daily: series))
        }
    }

    /// The measured daily demands, each divided by its mean.
    func loads() throws -> [[Double]] {
        let rows = try NamedTable.rows(of: table("loads"), requiring: ["load", "wh"])
        return Dictionary(grouping: rows) { $0["load"] ?? "" }.sorted { $0.key < $1.key }.map {
            _, rows in
            let values = rows.compactMap { $0["wh"].flatMap(Double.init) }
            return values.map { [mean = values.mean] in $0 / mean }
        }
    }

    private func table(_ name: String) throws -> TableFile {
        let path = "\(folder)/\(name).csv"
        return try TableFile(
            path: FileManager.default.fileExists(atPath: path) ? path : path + ".gz")
    }
}
