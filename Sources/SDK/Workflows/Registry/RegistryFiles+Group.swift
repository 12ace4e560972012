import Client
import Intake
import Primitives
import Wire

extension RegistryFiles {
    /// Evident's table for a group of devices. Cells that the ledger does not know are empty.
    var groupTable: [UInt8] {
        var energy: [DeviceID: UInt64] = [:]
        for row in rows { energy[row.device, default: 0] += row.wattHours }
        // Dates name the period's first and last day.
        let days: [String] = [period.start, period.end.map { Timestamp($0.rawValue - 1) }].map {
            $0.map { String(zone.text(of: $0).prefix(10)) } ?? ""
        }
        let lines: [KeyValuePairs<String, String>] = devices.sorted { $0.key < $1.key }.map {
            cells(of: $0.value, wattHours: energy[$0.key] ?? 0, from: days[0], to: days[1])
        }
        let header: [String] = lines.first?.map(\.key) ?? []
        return DelimitedText.bytes(of: [header] + lines.map { $0.map(\.value) })
    }

    private func cells(
        of device: Device, wattHours: UInt64, from first: String, to last: String
    ) -> KeyValuePairs<String, String> {
        func degrees(_ hundredths: Int) -> String {
            (hundredths < 0 ? "-" : "") + (UInt64(hundredths.magnitude) * 10).thousandth
        }
        let facts: V1.Device = device.facts
        let name: String = SpreadsheetCell.guarded(device.name)
        let serial: String = SpreadsheetCell.guarded(device.serial ?? device.name)
        let isDomestic: Bool = facts.offTaker == .residential || facts.kind == .solarHomeSystem
        return [
            "InverterID": serial, "Inverter Brand Name": "", "Installation Name": name,
            "Issuer Organisation": "", "Fuel Code": SpreadsheetCell.guarded(facts.fuelCode),
            "Technology Code": SpreadsheetCell.guarded(facts.typeCode),
            "Capacity": facts.capacityWatts.thousandth,
            "Commissioning Date": String(facts.commissioned.description.prefix(10)),
            "OwnersDecStartDate": "", "OwnersDecEndDate": "", "Installation State Province": "",
            "Installation PostCode": "", "Country": facts.country.description,
            "Domestic": String(isDomestic), "Latitude": degrees(facts.latitudeHundredths),
            "Longitude": degrees(facts.longitudeHundredths), "Supported": "",
            "Period Production StartDate": first, "Period Production EndDate": last,
            "Production Volume": wattHours.millionth, "Data Verifier Evidence URL": "",
            "Notes": "D-REC device \(facts.id); capacity in kW; volume in MWh",
            "Related Inverter IDs": "",
        ]
    }
}
