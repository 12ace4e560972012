import CPageFiles
import Localization
import Markup
import Primitives

/// A map that marks countries, and nothing more precise on purpose.
///
/// Outlines come from Natural Earth's data, which is in the public domain, made coarse by
/// `make-world.py`; a country without an outline is a point. The map is the same bytes for the same
/// countries, and asks nobody for anything.
enum WorldMap {
    /// Countries that are named beside the map.
    static let maximumNames = 30

    /// A country and what is there.
    struct Place {
        /// ISO 3166-1 alpha-3.
        let country: String
        /// Such as `3 devices`; empty where the country says it all.
        let words: String
    }

    /// What `world.txt` knows of a country, in half degrees from 180° W and 84° N.
    private struct Outline {
        let x: Int
        let y: Int
        /// SVG path; empty for a country that is too small.
        let path: String
    }

    /// Nothing where there is no country. Names are in the order of the places.
    static func figure(_ places: [Place], isCloseUp: Bool = false) -> HTML {
        guard !places.isEmpty else { return .empty }
        let known = places.compactMap { place in outlines[place.country] }
        // Rings around many countries would hide them.
        let window: String? = isCloseUp ? closeUp(of: known) : nil
        let radius = window != nil ? 2 : places.count > 12 ? 4 : 9
        var shapes = HTML.empty
        for outline in known where !outline.path.isEmpty {
            shapes += "<path class=\"here\" d=\"\(outline.path)\"/>\n"
        }
        for outline in known {
            shapes +=
                "<circle class=\"mark\" cx=\"\(outline.x)\" cy=\"\(outline.y)\" r=\"\(radius)\"/>\n"
        }
        let countries = names(of: places)
        let title = tr("Map of the world, marked: {countries}", ["countries": countries])
        let caption = tr("The map marks countries only. Outlines: Natural Earth, public domain.")
        return """
            <figure class="map">
            <svg viewBox="\(window ?? "0 0 720 280")" role="img" aria-labelledby="map-title">
            <title id="map-title">\(title)</title>
            \(land)\(shapes)</svg>
            <figcaption>\(countries). \(caption)</figcaption></figure>

            """
    }

    /// A view box of 80 by 60 degrees around the countries; nil if they lie too far apart.
    private static func closeUp(of countries: [Outline]) -> String? {
        let (xs, ys): ([Int], [Int]) = (countries.map(\.x), countries.map(\.y))
        guard let west = xs.min(), let east = xs.max(), let north = ys.min(), let south = ys.max(),
            east - west <= 120, south - north <= 80
        else { return nil }
        return "\((west + east) / 2 - 80) \((north + south) / 2 - 60) 160 120"
    }

    private static func names(of places: [Place]) -> String {
        var names = places.prefix(maximumNames).map { place in
            let name = Words.country(place.country)
            return place.words.isEmpty ? name : "\(name) (\(place.words))"
        }
        if places.count > maximumNames {
            names.append(
                Phrase(
                    "{count} more country", plural: "{count} more countries",
                    count: places.count - maximumNames
                ).localized)
        }
        return Language.current.list(names)
    }

    private static let land: HTML = {
        var paths = HTML.empty
        for (_, outline) in outlines.sorted(by: { $0.key < $1.key }) where !outline.path.isEmpty {
            // Paths begin with a step from where the one before them began: each is its own.
            paths += "<path d=\"\(outline.path)\"/>"
        }
        return "<g class=\"land\">\(paths)</g>\n"
    }()

    private static let outlines: [String: Outline] = {
        var outlines: [String: Outline] = [:]
        for line in String(cString: drec_world_map()).split(separator: "\n") {
            let parts = line.split(separator: " ", maxSplits: 3)
            guard parts.count >= 3, let x = Int(parts[1]), let y = Int(parts[2]) else { continue }
            outlines[String(parts[0])] = Outline(
                x: x, y: y, path: parts.count > 3 ? String(parts[3]) : "")
        }
        return outlines
    }()
}
