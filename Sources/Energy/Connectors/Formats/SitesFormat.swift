import Foundation
package import Intake

/// A plant in a vendor's account.
package struct VendorSite: Hashable, Sendable {
    package let id: String
    package let title: String
    package let capacityWatts: UInt64?
    package let zone: Zone?

    package init(id: String, title: String, capacityWatts: UInt64?, zone: Zone?) {
        self.id = id
        self.title = title
        self.capacityWatts = capacityWatts
        self.zone = zone
    }
}

/// The request for a page of sites, and the layout of its response.
struct SitesFormat: Sendable {
    static let pageLimit: Int = 1_000
    static let siteLimit: Int = 100_000
    private static let idByteLimit: Int = 128
    private static let titleLimit: Int = 200

    let request: RequestTemplate
    /// Nil if one response lists all sites.
    let pageSize: Int?
    private let rows: JSONPointer
    private let total: JSONPointer?
    private let id: JSONPointer
    private let title: JSONPointer?
    private let zone: JSONPointer?
    private let capacity: (value: JSONPointer, unit: UnitFormat)?

    init(_ value: DescriptionValue, names: Set<String>) throws {
        request = try RequestTemplate(
            value, names: names.union(["page"]),
            others: ["pageSize", "rows", "total", "id", "title", "zone", "capacity", "unit"])
        pageSize = try value["pageSize"].optional?.integer(1...Self.siteLimit)
        guard request.names.contains("page") == (pageSize != nil) else {
            throw value.expected("both {page} and pageSize, or neither")
        }
        rows = try value["rows"].pointer()
        total = try value["total"].optional?.pointer()
        id = try value["id"].pointer()
        title = try value["title"].optional?.pointer()
        zone = try value["zone"].optional?.pointer()
        capacity = try value["capacity"].optional.map {
            (try $0.pointer(), try UnitFormat(value["unit"], symbols: ["W", "Wp"]))
        }
    }

    func read(_ body: VendorJSON, page: Int) throws -> (sites: [VendorSite], isLast: Bool) {
        let list: [VendorJSON] = try body.rows(at: rows, limit: Self.siteLimit)
        var isLast: Bool = list.count < pageSize ?? .max
        if let total: Int = body[total]?.integer {
            let isComplete: Bool = (page - 1) * (pageSize ?? 0) + list.count >= total
            guard isComplete || !isLast else {
                throw VendorFailure.invalidResponse(
                    code: list.isEmpty ? "empty page" : "incomplete page")
            }
            isLast = isComplete
        }
        let unit: String? = capacity?.unit.general(in: body)
        var seen: Set<String> = []
        var zones: [String: Zone?] = [:]
        let sites: [VendorSite] = try list.compactMap { row in
            guard let id: String = row[id]?.text, (1...Self.idByteLimit).contains(id.utf8.count),
                !id.hasControls
            else { throw VendorFailure.invalidResponse(code: "invalid site id") }
            guard seen.insert(id).inserted else { return nil }
            let name: String = row[zone]?.text ?? ""
            let zone: Zone? =
                zones[name] ?? (name.utf8.count <= Self.idByteLimit ? Zone(name) : nil)
            zones.updateValue(zone, forKey: name)
            // A capacity only helps to propose a device, so an unreadable one is no failure.
            let watts: UInt64? = row[capacity?.value].flatMap {
                try? capacity?.unit.quantity($0, in: row, general: unit)
            }.map(UnitFormat.rounded)
            return VendorSite(
                id: id, title: title(of: row) ?? id, capacityWatts: watts == 0 ? nil : watts,
                zone: zone)
        }
        return (sites, isLast)
    }

    private func title(of row: VendorJSON) -> String? {
        guard let text: String = row[title]?.text else { return nil }
        let start: String = String(text.unicodeScalars.prefix(Self.titleLimit))
        let line: String = start.unicodeScalars.split {
            $0 == " " || $0.properties.generalCategory == .control
        }.map { String($0) }.joined(separator: " ")
        return line.isEmpty ? nil : line + (start.utf8.count < text.utf8.count ? "…" : "")
    }
}

extension VendorJSON {
    /// A list. A blank value on the way means no rows; a missing member means another format.
    func rows(at pointer: JSONPointer, limit: Int) throws -> [VendorJSON] {
        var list: VendorJSON? = self
        for step: String in pointer.steps {
            list = list?[step]
            if list?.isBlank == true { return [] }
        }
        guard let list, list.kind == .array else {
            throw VendorFailure.invalidResponse(code: "no list of rows")
        }
        let rows: [VendorJSON] = Array(list.children.prefix(limit + 1))
        guard rows.count <= limit else {
            throw VendorFailure.invalidResponse(code: "too many rows")
        }
        return rows
    }
}
