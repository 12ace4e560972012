import Foundation
import Primitives

extension Zone {
    /// The names of the zones that belong to a country.
    package static var namesInCountries: [String] { cities.values.joined().map(\.name) }

    /// The zone whose main city is nearest, among those of a country.
    ///
    /// - Parameter position: in hundredths of a degree; nil for the country's first zone.
    package static func name(in country: String, near position: (latitude: Int?, longitude: Int)?)
        -> String?
    {
        guard let position else { return cities[country]?.first?.name }
        return cities[country]?.map { city in
            let north: Double = position.latitude.map { city.latitude - Double($0) / 100 } ?? 0
            return (hypot(north, city.longitude - Double(position.longitude) / 100), city.name)
        }.min(by: <)?.1
    }

    /// By country, from tzdata's lines such as `KE -0117+03649 Africa/Nairobi`.
    private static let cities: [String: [(name: String, latitude: Double, longitude: Double)]] = {
        let text: String =
            (try? String(contentsOfFile: "/usr/share/zoneinfo/zone.tab", encoding: .utf8)) ?? ""
        return text.split(separator: "\n").reduce(into: [:]) { zones, line in
            let cells: [Substring] = line.split(separator: "\t")
            guard cells.count >= 3, let country = Country.named(String(cells[0])),
                let latitude = Double(cells[1].prefix(3)),
                let longitude = Double(cells[1].dropFirst(cells[1].count / 2).prefix(4))
            else { return }
            zones["\(country.code)", default: []].append((String(cells[2]), latitude, longitude))
        }
    }()
}
