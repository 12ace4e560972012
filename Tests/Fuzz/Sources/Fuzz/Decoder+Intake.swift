import Foundation
import Intake
import Primitives
import Wire

extension Decoder {
    private static func results(
        _ bytes: [UInt8], by size: Int
    ) -> [Result<TableRecord, RowProblem>] {
        var reader = DelimitedRecords()
        var results: [Result<TableRecord, RowProblem>] = []
        var rest = bytes[...]
        while !rest.isEmpty {
            results += reader.feed(rest.prefix(size))
            rest = rest.dropFirst(size)
        }
        return results + reader.finish()
    }

    /// CSV. The first byte is the size of the chunks, which must change nothing.
    static let records = Decoder(name: "records") { bytes in
        guard let size = bytes.first else { return }
        let text = Array(bytes.dropFirst())
        let whole = results(text, by: .max)
        precondition(results(text, by: Int(size) + 1) == whole)
        let records = whole.compactMap { try? $0.get() }
        let written = records.map { record in
            record.fields.map { "\"" + $0.escaping(["\"": "\"\""]) + "\"" }
                .joined(separator: ",") + "\r\n"
        }
        let again = results(Array(written.joined().utf8), by: .max)
        precondition(again.compactMap { try? $0.get().fields } == records.map(\.fields))
    } corpus: {
        (readFiles + [deviceFile]).map { [6] + Array($0.utf8) }
    }

    /// A file in whatever form, workbooks and archives included: they are told apart by their first
    /// bytes, so it must be a file.
    static let reads = Decoder(name: "reads") { bytes in
        let path = "/dev/shm/drec-fuzz-\(getpid())"
        _ = FileManager.default.createFile(atPath: path, contents: Data(bytes))
        defer { unlink(path) }
        guard let table = try? TableFile(path: path),
            let file = try? ReadFile(table, bytes.count.isMultiple(of: 2) ? options : plain),
            var rows = try? ReadRows(file, batchSize: 500)
        else { return }
        while let batch = try? rows.nextBatch() {
            for case .success(let read) in batch {
                precondition(read.start.map { $0 < read.end } ?? true)
                precondition(read.nanoWattHours <= .maximum && read.line > 0)
            }
        }
    } corpus: {
        readFiles.map { Array($0.utf8) } + exports
    }

    static let devices = Decoder(name: "devices") { bytes in
        guard let table = try? TableFile(bytes: bytes),
            var rows = try? RowFile.devices(table, batchSize: 500)
        else { return }
        while let batch = try? rows.nextBatch() {
            for case .success(let device) in batch {
                precondition(CountryCode(device.details.country) != nil)
            }
        }
    } corpus: {
        [Array(deviceFile.utf8)]
    }

    static let irradiance = Decoder(name: "irradiance") { bytes in
        guard let table = try? TableFile(bytes: bytes) else { return }
        _ = try? OwnersFile(table)
        let days = (try? IrradianceFile(table))?.days ?? [:]
        precondition(days.values.allSatisfy { $0.values.allSatisfy((0...14).contains) })
    } corpus: {
        [
            "latitude,longitude,date,wh_per_m2\n-1.29,36.8,2024-03-01,5000\n",
            "device,owner\nA,B\n",
            "Latitude 1 Longitude 2\nALLSKY_SFC_SW_DWN (MJ/\n"
                + "YEAR,DOY,ALLSKY_SFC_SW_DWN\n2024,6,9\n",
            "Latitude:\t1\nLongitude:\t2\ntime,G(i)\n20240301:1130,500\n",
        ].map { Array($0.utf8) }
    }

    static let payments = Decoder(name: "payments") { bytes in
        guard let table = try? TableFile(bytes: bytes), let file = try? PaymentFile(table, options)
        else { return }
        precondition(file.payments.allSatisfy { $0.start < $0.end && $0.line > 0 })
    } corpus: {
        [
            "device,paid_at,days\nKE-1,2025-09-01T08:00:00Z,7\nKE-1,2025-09-03T08:00:00Z,30\n",
            "Device;Paid at;Days;Status\nKE-1;01.09.2025;1,5;paid\nKE-2;13.09.2025;2;reversed\n",
        ].map { Array($0.utf8) }
    }

    static let consumption = Decoder(name: "consumption") { bytes in
        guard let table = try? TableFile(bytes: bytes),
            let file = try? ConsumptionFile(
                table, ReadOptions(timeZone: ReadOptions.timeZone(named: "Europe/Berlin")),
                country: CountryCode("KEN"))
        else { return }
        for site in file.sites {
            precondition((1...200).contains(site.name.utf8.count) && !site.rows.isEmpty)
            precondition(site.rows.allSatisfy { $0.start < $0.end })
            precondition(site.rows.allSatisfy { $0.otherWattHours <= $0.wattHours })
            precondition(zip(site.rows, site.rows.dropFirst()).allSatisfy { $0.end <= $1.start })
        }
    } corpus: {
        (readFiles + [
            "site,country,start,end,wh,other_wh,residual\nA,KEN,2026-01-01,2026-01-31,2.5,1,80\n",
            "Year;Month;Lamu (kWh);Voi (kWh)\n2026;1;1,5;2\n2026;Feb;3;\n",
            "Kuukausi;2024;2025\ntammikuu;3,6 GJ;=\"2 TJ\"\nhelmikuu;1 kWh;\n",
            "年月,Time,使用量(kWh)\n2026年1月2日,08-09,5\n",
            "HDR,ICPCONS\nDET,,7A,000,NZST,9,X,UN,24,13/01/2026 00:00:01,13/01/2026 00:30,RD,5\n",
            """
            <Series><businessType>A04</businessType><MeasureUnit>KWH</MeasureUnit>\
            <start>2026-01-01T00:00Z</start><resolution>PT15M</resolution>\
            <Point><position>1</position><quantity>5</quantity></Point></Series>
            """,
            "date,counter kWh\n2026-01-01,0\n2026-01-02,9\n",
            "site,fuel,unit,Jan-26,Feb-26\nA,Electricity,GJ,1,2\nA,Gas,m3,3,4\n",
            "Unit,kW\n\nDate,Hour,Value\n2026-10-25,1,3\n2026-10-25,2,4\n2026-10-25,25,1\n",
            "200,N,E1,1,E1,N1,7,kWh,60,\n300,20260329" + String(repeating: ",1", count: 24),
            """
            <feed xmlns="http://naesb.org/espi"><entry><ReadingType><uom>72</uom></ReadingType>\
            </entry><entry><IntervalBlock><IntervalReading><duration>900</duration>\
            <start>1770000000</start><value>5</value></IntervalReading></IntervalBlock></entry>\
            </feed>
            """,
        ]).map { Array($0.utf8) }
    }

    static let factors = Decoder(name: "factors") { bytes in
        guard let table = try? FactorTable(TableFile(bytes: bytes)) else { return }
        let grids = table.countries.values.flatMap { [$0.average, $0.residual, $0.margin] }
        precondition(grids.allSatisfy { $0 ?? 0 <= 10_000_000 })
        for kind in table.offGrid.values {
            precondition(kind.factor <= 10_000_000 && (1...200).contains(kind.source.utf8.count))
        }
    } corpus: {
        [
            "country,average_g_per_kwh,residual (kg/kWh),margin\nKEN,80.5,0.1,400\n",
            "kind,up_to_kwh,factor,source\nSHS,50,6000,A\nSHS,,900,B\n",
        ].map { Array($0.utf8) }
    }

    /// The small tables: yields, programmes and auditors' files.
    static let table = Decoder(name: "table") { bytes in
        guard let file = try? TableFile(bytes: bytes),
            let rows = try? NamedTable.rows(of: file, requiring: ["count"], freeText: "name")
        else { return }
        for row in rows {
            precondition(row["count"] != nil && row.line > 0)
            _ = try? row.whole("count")
        }
    } corpus: {
        ["count,name,open\n1,Sun, wind and rain,true\n", "Count;Name\n1 000;\"A\"\n;;\n"]
            .map { Array($0.utf8) }
    }

    /// A number from a form. Further decimal places must only scale it.
    static let value = Decoder(name: "value") { bytes in
        let text = String(decoding: bytes, as: UTF8.self)
        _ = try? TypedValue.flag(text)
        guard let whole = try? TypedValue.number(text) else { return }
        precondition((try? TypedValue.number(String(whole))) == whole)
        if let fine = try? TypedValue.number(text, places: 3) {
            precondition(fine % 1_000 == 0 && fine / 1_000 == whole)
        }
    } corpus: {
        ["12", "1 234 567", "1,234,567.0", "1.234,00", "1e3", "-0", "WAHR"].map { Array($0.utf8) }
    }

    /// For files that state another unit than that of `options`.
    private static let plain = ReadOptions(deviceExternalID: ExternalID("d"))
    private static let options: ReadOptions = {
        var options = ReadOptions(deviceExternalID: ExternalID("d"))
        options.unit = .kilowattHour
        return options
    }()

    /// The files of other programs that the tests read.
    private static var exports: [[UInt8]] {
        let folder = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
            .appending(path: "../../../Unit/IntakeTests/Exports").standardizedFileURL
        let names = try? FileManager.default.contentsOfDirectory(atPath: folder.path)
        return (names ?? []).sorted().compactMap { name in
            (try? Data(contentsOf: folder.appending(path: name))).map { [UInt8]($0) }
        }
    }

    private static let deviceFile = """
        externalId,latitude,longitude,countryCode,fuelCode,deviceTypeCode,capacity,\
        commissioningDate,gridInterconnection,offTaker,deviceDescription,SDGBenefits
        KE-1,-1.15,36.96,KEN,ES100,TC120,240,2021-06-14T00:00:00.000Z,true,Industrial,Rooftop,"7,9"
        KE-2,3.12,35.6,KEN,ES100,TC110,60,2022-03-01,,Off-Grid Community,"A ""Mini"" Grid",
        """
    private static let readFiles = [
        """
        id,timestamp,value,unit
        KE-1,2025-09-01T00:00:00Z,1245.45,kWh
        KE-1,2025-09-02,0.000000001,Wh\r
        KE-1,2025-10-26 02:30:00+02:00,1,GWh

        """,
        """
        deviceExternalId,timezone,type,unit,value,startDate,endDate
        d,Europe/Berlin,history,Wh,1,2022-01-01,2022-01-02
        d,,delta,kWh,1.5,,2022-01-03T00:00:00.5Z
        d,Asia/Kolkata,aggregate,MWh,2,,2022-01-04
        """,
        "device,start_utc,end,wh\nx,2022-01-01T00:00,2022-01-01T01:00,2.5\n",
        """
        Datum;Erzeugung [kWh];Verbrauch [kWh];Einspeisung [kWh];Leistung [W];Zählerstand
        13.06.2022 11:00;1,5;0,4;1,1;1500;1.001,5
        13.06.2022 12:00;2,0;0,5;1,5;2000;1.003,5
        Summe;3,5;0,9;2,6;;
        """,
        "Date,00:00,06:00,12:00,18:00\n2022-06-13,0,1.5,2.5,0\n2022-06-14,0,1,2,0\n",
    ]
}
