import Primitives

extension PlatformFields {
    package static let requiredDeviceFields: [String] = [
        "countryCode", "latitude", "longitude", "commissioningDate", "capacity",
    ]
    /// The fields that the ledger records exactly, and that a profile therefore lacks.
    package static let publicDeviceFields: [String] = [
        "countryCode", "commissioningDate", "capacity", "fuelCode", "deviceTypeCode", "offTaker",
        "gridInterconnection",
    ]
    package static let privateDeviceFields: [String] = """
        externalId serialNumber projectName address latitude longitude deviceDescription \
        dataSource impactStory SDGBenefits qualityLabels labels energyStorage \
        energyStorageCapacity timezone version otherDataSource dataSourceBrand stateProvince \
        postcode operatingConfiguration sourceAccessMode defaultAccountCode \
        requestedEffectiveRegDate signatoryName gridExportType hasNetworkMeter meterReadsShareable \
        hasCaptiveConsumer hasAuxiliaryEnergySources auxiliaryEnergySourceDetails \
        nonMeterImportDetails otherEacSchemeRegistration additionalInfo networkOwner \
        interconnectionVoltage pvSystemOwner offTakerName offTakerSameCompanyAsOwner hasSubsidy \
        subsidyOtherDetails subsidyClaimsEacs hasPublicFunding publicFundingEndDate \
        registrationType volumeEvidenceType publicFundingType labellingSchemeAccreditation \
        verificationAgentName offGridCircumstances
        """.split(separator: " ").map(String.init)
    package static let deviceFields: [String] =
        publicDeviceFields + privateDeviceFields + ["siteName", "countsFrom"]
    /// The most text in a device's private fields, so that its profile always fits.
    private static let profileBytes: Int = 100_000

    private static let deviceColumns: [String] =
        publicDeviceFields + [
            "externalId", "latitude", "longitude", "deviceDescription", "dataSource",
        ]
    private static let deviceLayout: DeviceLayout? = try? DeviceLayout(
        header: TableRecord(line: 0, fields: deviceColumns))

    /// The first of several serial numbers that are joined by semicolons.
    package static func firstSerial(_ text: String) -> String? {
        text.split(separator: ";").first.map { String($0).trimmed }
    }

    /// Reads the fields as a row of devices, after fitting the values that only the platform takes.
    package func device() throws(RowProblem) -> DeviceRow {
        var cells: [String: String] = cells
        cells["projectName"] = cells["projectName"] ?? cells["siteName"]
        cells["externalId"] = cells["externalId"] ?? cells["serialNumber"]
        guard let id = cells["externalId"].flatMap(ExternalID.init(platformName:)),
            let layout = Self.deviceLayout
        else { throw problem("externalId", "no value, and no serialNumber") }
        let profile: [ProfileField] = Self.privateDeviceFields.compactMap { name in
            cells[name].map { ProfileField(name: name, value: $0) }
        }
        var bytes: Int = 0
        for field in profile {
            bytes += field.value.utf8.count
            guard bytes <= Self.profileBytes else {
                throw problem(field.name, "a device's texts exceed \(Self.profileBytes) bytes")
            }
        }
        for name in Self.requiredDeviceFields { _ = try text(name) }
        cells["externalId"] = id.text
        cells["capacity"] = "\(try number("capacity", places: 3))e-3"
        cells["commissioningDate"] = try time("commissioningDate").description
        if cells["gridInterconnection"] != nil {
            cells["gridInterconnection"] = try flag("gridInterconnection").description
        }
        if (try? DeviceColumns.source(cells["dataSource"] ?? "")) == nil {
            cells["dataSource"] = nil
        }
        let row: DeviceRow = try layout.row(
            from: TableRecord(line: line, fields: Self.deviceColumns.map { cells[$0] ?? "" }))
        return DeviceRow(
            line: line, externalID: id, details: row.details, profile: profile,
            meterSerial: cells["serialNumber"].flatMap(Self.firstSerial), doubts: row.doubts,
            countsFrom: cells["countsFrom"] == nil
                ? 0 : try time("countsFrom", roundingUp: true).rawValue)
    }
}

extension ExternalID {
    /// An invalid id, or one with a point, becomes 32 hex digits of the SHA-256 of its lower case.
    package init?(platformName name: String) {
        guard
            let id = (name.unicodeScalars.contains(".") ? nil : ExternalID(written: name))
                ?? ExternalID(Digest.sha256(Array(name.lowercased().utf8)).hex.prefix(32))
        else { return nil }
        self = id
    }
}
