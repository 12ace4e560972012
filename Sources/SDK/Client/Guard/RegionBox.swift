package import Wire

/// The bounding box of a region, in hundredths of a degree and rounded outwards.
package struct RegionBox {
    private let edges: (south: Int32, north: Int32, west: Int32, east: Int32)

    /// Nil if the extent of the ISO 3166-2 region is unknown.
    package init?(region: String) {
        guard let edges = RegionBox.known[region] else { return nil }
        self.edges = edges
    }

    package func contains(_ device: ProtoDeviceDetails) -> Bool {
        let (latitude, longitude) = (device.latitudeE2, device.longitudeE2)
        // Positions of homes and small devices are rounded to half a degree.
        let margin: Int32 = latitude.isMultiple(of: 50) && longitude.isMultiple(of: 50) ? 25 : 1
        let (isEast, isWest) = (longitude >= edges.west - margin, longitude <= edges.east + margin)
        // Alaska crosses the 180th meridian.
        return (edges.south - margin...edges.north + margin).contains(latitude)
            && (edges.west < edges.east ? isEast && isWest : isEast || isWest)
    }

    private static let known: [String: (south: Int32, north: Int32, west: Int32, east: Int32)] = [
        "US-AK": (5120, 7140, 17240, -12990),
        "US-AL": (3010, 3510, -8850, -8480),
        "US-AR": (3300, 3650, -9470, -8960),
        "US-AZ": (3130, 3710, -11490, -10900),
        "US-CA": (3250, 4210, -12450, -11410),
        "US-CO": (3690, 4110, -10910, -10200),
        "US-CT": (4090, 4210, -7380, -7170),
        "US-DC": (3879, 3900, -7712, -7690),
        "US-DE": (3840, 3990, -7580, -7500),
        "US-FL": (2440, 3110, -8770, -8000),
        "US-GA": (3030, 3510, -8570, -8080),
        "US-HI": (1890, 2850, -17840, -15480),
        "US-IA": (4030, 4360, -9670, -9010),
        "US-ID": (4190, 4910, -11730, -11100),
        "US-IL": (3690, 4260, -9160, -8740),
        "US-IN": (3770, 4180, -8810, -8470),
        "US-KS": (3690, 4010, -10210, -9450),
        "US-KY": (3640, 3920, -8960, -8190),
        "US-LA": (2890, 3310, -9410, -8880),
        "US-MA": (4120, 4290, -7360, -6990),
        "US-MD": (3790, 3980, -7950, -7500),
        "US-ME": (4290, 4750, -7110, -6690),
        "US-MI": (4160, 4830, -9050, -8240),
        "US-MN": (4340, 4940, -9730, -8940),
        "US-MO": (3590, 4070, -9580, -8900),
        "US-MS": (3010, 3500, -9170, -8800),
        "US-MT": (4430, 4910, -11610, -10400),
        "US-NC": (3380, 3660, -8440, -7540),
        "US-ND": (4590, 4910, -10410, -9650),
        "US-NE": (3990, 4310, -10410, -9530),
        "US-NH": (4260, 4540, -7260, -7060),
        "US-NJ": (3890, 4140, -7560, -7380),
        "US-NM": (3130, 3710, -10910, -10300),
        "US-NV": (3500, 4210, -12010, -11400),
        "US-NY": (4040, 4510, -7980, -7180),
        "US-OH": (3840, 4200, -8490, -8050),
        "US-OK": (3360, 3710, -10310, -9440),
        "US-OR": (4190, 4630, -12460, -11640),
        "US-PA": (3970, 4230, -8060, -7460),
        "US-PR": (1780, 1860, -6800, -6520),
        "US-RI": (4110, 4210, -7190, -7110),
        "US-SC": (3200, 3530, -8340, -7850),
        "US-SD": (4240, 4600, -10410, -9640),
        "US-TN": (3490, 3670, -9040, -8160),
        "US-TX": (2580, 3660, -10670, -9350),
        "US-UT": (3690, 4210, -11410, -10900),
        "US-VA": (3650, 3950, -8370, -7520),
        "US-VT": (4270, 4510, -7350, -7140),
        "US-WA": (4550, 4910, -12480, -11690),
        "US-WI": (4240, 4710, -9290, -8670),
        "US-WV": (3720, 4070, -8270, -7770),
        "US-WY": (4090, 4510, -11110, -10400),
    ]
}
