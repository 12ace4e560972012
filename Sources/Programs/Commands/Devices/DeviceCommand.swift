import ArgumentParser
import Client
import Intake
import Primitives
import Wire

struct DeviceCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "device", abstract: "Register, change and show devices.",
        subcommands: [
            Register.self, Import.self, Update.self, Close.self, Sell.self, TakeOver.self,
            ReplaceMeter.self,
            ProfileCommand.self, Show.self, List.self, Reads.self, Months.self,
            Template.self, Doubles.self,
        ] + Procedures.device)

    struct ProfileCommand: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "profile",
            abstract: "Commit to, upload, show and erase a device's off-chain profile.",
            subcommands: ProfileCommands<DeviceSubject>.all + [DiscloseProfileCommand.self])
    }

    struct Register: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "register",
            abstract: "Register one device.",
            discussion: """
                Example: drec device register --external-id ROOF-1 --capacity-kw 24.5 \
                --country KEN --technology TC120 --commissioned 2021-03-01 --latitude -1.28 \
                --longitude 36.82 --device-type "Rooftop Solar" --off-taker School \
                --key developer.key --account A2
                """)
        @OptionGroup var signing: SigningOptions
        @Option(help: "The owner's own id of the device.") var externalId: String
        @Option(help: "AC nameplate in kW.") var capacityKw: String
        @Option(help: "Peak power of the panels in kWp.") var panelsKwp: String = ""
        @Option(help: "Country code or name, such as KEN or Kenya.") var country: String
        @Option(help: "TC110 to TC150.") var technology = "TC120"
        @Option(help: "Commissioning date, YYYY-MM-DD.") var commissioned: String
        // Degrees may be negative, which must not be read as another option.
        @Option(parsing: .unconditional, help: "Degrees, north positive.") var latitude: String
        @Option(parsing: .unconditional, help: "Degrees, east positive.") var longitude: String
        @Option(help: "Device type, such as Rooftop Solar or Solar Home System.") var deviceType =
            ""
        @Option(help: "The off-taker, such as School.") var offTaker = ""
        @Option(
            help: """
                Source of its readings, such as inverter; payment-event for a device that \
                measures nothing.
                """)
        var source = ""
        @Option(help: "off-grid, captive or export-allowed.") var gridConnection: String?
        @Option(help: "Serial number of its meter; only its hash goes on the chain.")
        var meter: String?
        @Option(help: "Date or time before which its energy was certified elsewhere; permanent.")
        var countsFrom: String?
        @Option(help: "Last year covered by certificates issued at installation, such as STCs.")
        var deemedThrough: String?
        @Option(help: "The numbers of those certificates, for the device's profile.")
        var deemedCertificates: String?
        @OptionGroup var zone: TimeZoneOption
        @Flag(help: "Register it even if it looks implausible, or like another device.")
        var acceptDoubts = false

        func run() async throws {
            let connection: ProtoGridConnection? = try gridConnection.map {
                try Choice.named($0, "--grid-connection")
            }
            let isOnGrid: Bool? = connection.map { $0 != .offGrid }
            var row = try DeviceArguments.row([
                ("externalId", externalId), ("latitude", latitude),
                ("longitude", longitude), ("countryCode", country), ("fuelCode", "ES100"),
                ("deviceTypeCode", technology), ("capacity", capacityKw),
                ("commissioningDate", commissioned), ("panelCapacity", panelsKwp),
                ("gridInterconnection", isOnGrid?.description ?? ""), ("offTaker", offTaker),
                ("dataSource", source),
                ("deviceDescription", DeviceArguments.cell(deviceType: deviceType)),
                ("meterSerial", meter ?? ""),
                ("countsFrom", countsFrom ?? ""), ("deemedThrough", deemedThrough ?? ""),
                ("deemedCertificates", deemedCertificates ?? ""), ("timeZone", zone.timeZone ?? ""),
            ])
            if let connection { row.details.grid = connection }
            let signer = try signing.signer()
            let printer = DevicePrinter(isJSON: signing.node.json, hasLines: false)
            var importer = DeviceImport(
                signer, channel: .cli, acceptsDoubts: acceptDoubts,
                notify: printer.show)
            try await KeptProfiles.deliverEarlier(signer)
            try await importer.register([.success(row)])
            guard printer.finish() else { throw ExitCode(1) }
        }
    }

    struct Import: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "import",
            abstract: "Register the devices of a table, CSV or .xlsx.",
            discussion: """
                Columns, in any order: externalId, latitude, longitude, countryCode (KEN or \
                Kenya), fuelCode (ES100), deviceTypeCode (TC110 to TC150), capacity (kW), \
                commissioningDate; and where known gridInterconnection, offTaker, \
                deviceDescription, panelCapacity (kWp), dataSource, meterSerial, projectName, \
                address, impactStory, countsFrom, deemedThrough, deemedCertificates, timeZone. \
                drec device template writes a file to fill in.

                Each row gets a device number or a reason with its line; a bad row never stops \
                the others. Running the same file again changes nothing; a row that differs from \
                its device is reported, and --update changes the device.

                Example: drec device import devices.csv --key developer.key --account A2
                """)
        @OptionGroup var signing: SigningOptions
        @Argument(help: "The file.") var file: String
        @Option(help: "Sheet of a workbook; default the first visible one with a table.") var sheet:
            String?
        @Flag(help: "Change devices that differ from the file.") var update = false
        @Flag(help: "Record devices even if they look implausible, or like others.")
        var acceptDoubts = false

        func run() async throws {
            let own = try signing.signer()
            let table = try TableFile(path: file, sheet: sheet)
            var rows = try RowFile.devices(table, batchSize: DeviceImport.batchSize)
            let signer = try await own.forManyTransactions()
            let printer = DevicePrinter(isJSON: signing.node.json, hasLines: true)
            var importer = DeviceImport(
                signer, channel: .csv, acceptsDoubts: acceptDoubts, updates: update,
                notify: printer.show)
            var bar = ProgressBar("devices", isShown: !signing.node.json)
            try await KeptProfiles.deliverEarlier(signer)
            var batch = try rows.nextBatch()
            if !rows.unusedColumns.isEmpty {
                Output.note("Columns not read: \(rows.unusedColumns.joined(separator: ", "))")
            }
            while let items = batch {
                let position = rows.position
                // What cannot be read further on does not hold up these rows.
                let next = Result { try rows.nextBatch() }
                try await importer.register(items, before: (try? next.get()) ?? [])
                bar.show(position, of: table.byteCount)
                batch = try next.get()
            }
            bar.finish()
            guard printer.finish(ignoredFields: rows.unusedColumns) else { throw ExitCode(1) }
        }
    }
}
