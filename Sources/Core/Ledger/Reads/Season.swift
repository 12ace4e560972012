/// What the days of a month give, compared with the year's mean, by latitude.
///
/// Geometry alone: a clear day's light on a surface that leans towards the equator by the latitude,
/// 35 degrees at most. The numbers are a part of the rules.
package enum Season {
    /// Thousandths, from the equator to 65 degrees north in steps of 5, from January to December.
    static let thousandths: [[UInt64]] = [
        [970, 1017, 1048, 1032, 984, 953, 968, 1016, 1048, 1031, 983, 952],
        [952, 1005, 1046, 1041, 1000, 972, 986, 1028, 1050, 1023, 967, 933],
        [933, 994, 1045, 1050, 1016, 991, 1003, 1040, 1053, 1015, 950, 911],
        [913, 983, 1045, 1059, 1033, 1010, 1022, 1053, 1057, 1007, 931, 888],
        [890, 970, 1045, 1071, 1051, 1031, 1041, 1067, 1061, 999, 911, 862],
        [864, 956, 1046, 1084, 1071, 1054, 1063, 1083, 1067, 990, 888, 832],
        [833, 940, 1048, 1099, 1095, 1080, 1088, 1102, 1075, 980, 861, 796],
        [796, 922, 1050, 1118, 1122, 1111, 1117, 1125, 1084, 970, 829, 753],
        [718, 873, 1043, 1155, 1191, 1194, 1194, 1175, 1093, 934, 758, 667],
        [632, 818, 1035, 1195, 1268, 1287, 1280, 1230, 1103, 893, 678, 571],
        [531, 753, 1024, 1242, 1358, 1396, 1380, 1295, 1114, 846, 586, 461],
        [411, 675, 1011, 1298, 1466, 1528, 1500, 1372, 1127, 788, 476, 330],
        [265, 574, 992, 1366, 1600, 1692, 1651, 1467, 1141, 713, 339, 176],
        [100, 437, 957, 1444, 1764, 1898, 1837, 1580, 1148, 607, 172, 25],
    ]

    /// In parts per million. The south has the north's seasons half a year later.
    ///
    /// - Parameter latitude: hundredths of a degree.
    package static func factorPpm(latitude: Int32, month: Int) -> UInt64 {
        let band = min(thousandths.count - 1, (Int(latitude.magnitude) + 250) / 500)
        return thousandths[band][(month - 1 + (latitude < 0 ? 6 : 0)) % 12] * 1_000
    }
}
