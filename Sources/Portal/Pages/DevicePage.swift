import Catalogue
import Client
import Foundation
import HTTPTypes
import Intake
import Ledger
import Localization
import Markup
import Primitives
import SwiftProtobuf
import Wire

/// One device of an account, and what changes of it.
struct DevicePage: VisitorPage {
    let routes: PortalRoutes
    let visitor: Visitor

    /// Nil where it is not one of the account.
    private func device(_ id: String) async throws -> (id: DeviceID, record: CanonicalJSON)? {
        guard let id = DeviceID(argument: id),
            let record = try await routes.client.jsonIfPresent("/v1/devices/\(id)")
        else { return nil }
        return record.text("owner") == "\(visitor.account)" ? (id, record) : nil
    }

    private static let unknown = PortalAnswer.problem(
        "No such device", "<p>It does not belong to your account.</p>", .notFound)

    func page(
        _ text: String, _ values: FormValues = FormValues(), problems: [String: String] = [:],
        notice: HTML = .empty
    ) async throws -> PortalAnswer {
        guard let (id, device) = try await device(text) else { return DevicePage.unknown }
        let names = try await routes.store.deviceNames(of: visitor.account)
        let name = names[device.text("externalIdHash")] ?? "\(id)"
        let isOpen = device.text("status") == "active"
        let isMetered = device.text("dataSource") != "paymentEvent"
        let coming = try await coming(id)
        let facts = HTML.facts([
            ("Number", HTML(id.description)),
            ("Kind", HTML(ProtoDeviceKind(word: device.text("kind"))?.label ?? "")),
            ("Used by", HTML(ProtoOffTaker(word: device.text("offTaker"))?.label ?? "")),
            ("Country", HTML(device.countryName)),
            ("Size", "\((device.number("capacityWatts") ?? 0).thousandth) kW"),
            ("Works since", HTML(device.day("commissioned"))),
            (
                isMetered ? "Generated" : "Derived from payments",
                "\(grouped: device.wattHours / 1_000) kWh"
            ),
        ])
        let forms: HTML =
            isOpen && visitor.roles.contains(.devices)
            ? DeviceForms(
                path: "/my/devices/\(id)", isMetered: isMetered, values: values, problems: problems
            ).html
            : .empty
        return .page(
            title: name, heading: HTML(user: name), place: "/my/devices", problems: problems,
            body: """
                \(notice)\(isOpen ? .empty : "<p class=\"notice\">It is closed.</p>\n")\
                \(coming)\(try await promises(id))\(isMetered ? try await weakMonths(id) : .empty)\
                <section>\(facts)<p><a href="/devices/\(id.description)">Its months, and what
                others see of it</a></p></section>
                \(forms)\(DeviceErasure(routes, visitor).isAllowed
                    ? DeviceErasureView(device: id).section : .empty)
                """)
    }

    /// Why its certificates may not come to its owner.
    private func promises(_ id: DeviceID) async throws -> HTML {
        var lines = HTML.empty
        for promise in try await routes.client.all("/v1/devices/\(id)/reservations") {
            lines += """
                <p class="notice">Its energy from \(promise.day("start")) to \
                \(ReservationsPage.last(promise)) is \
                \(HTML.link("/my/reservations/\(promise.text("reservation"))", "reserved")) for \
                \(user: try await routes.client.name(of: promise.text("buyer"))).</p>

                """
        }
        return lines
    }

    /// Whole months of the last year that gave less than is expected of the device: it may be
    /// dirty, in the shade, or its readings are not all here.
    private func weakMonths(_ id: DeviceID) async throws -> HTML {
        let present = CivilMonth(Timestamp(Entrance.now)).text
        let months = try await routes.client.all("/v1/devices/\(id)/months", limit: 13)
        let weak = months.filter { month in
            month.text("month") < present
                && month.wattHours < month.number("expectedFromWattHours") ?? 0
        }
        guard !weak.isEmpty else { return .empty }
        let items = weak.map { month -> HTML in
            let (energy, least) = (month.wattHours, month.number("expectedFromWattHours") ?? 0)
            return """
                \(month.text("month")): \(grouped: energy / WattHours.perDREC) kWh, expected from \
                \(grouped: least / WattHours.perDREC)
                """
        }
        return """
            <details class="notice"><summary>Less than expected in \(weak.count) \
            \(weak.count == 1 ? "month" : "months")</summary>
            \(HTML.lines(items))<p>Are all readings here? If so, check the panels.</p></details>

            """
    }

    /// The last change, where it does not hold yet.
    private func coming(_ id: DeviceID) async throws -> HTML {
        let last = try await routes.client.json("/v1/devices/\(id)/revisions?limit=1")
        guard let last = last.items.first,
            let moment = Moment(argument: last.text("effective"))?.timestamp,
            moment.rawValue > Entrance.now
        else { return .empty }
        return """
            <p class="notice">From \(HTML.date(moment)) on it has \
            \((last.number("capacityWatts") ?? 0).thousandth) kW, and is
            \(last.text("status") == "active" ? "open" : "closed").</p>

            """
    }

    // MARK: Changes

    func change(_ text: String, _ values: FormValues) async throws -> PortalAnswer {
        guard let (id, record) = try await device(text) else { return DevicePage.unknown }
        let erasure = DeviceErasure(routes, visitor)
        if values["do"] == "erase" {
            guard erasure.isAllowed else {
                return .problem(
                    "Only the owner can erase it", "<p>Ask an administrator of the account.</p>",
                    .forbidden)
            }
            guard ConfirmationPage.isConfirmed(values) else { return erasure.question(id, values) }
            return try await page(text, notice: try await erasure.erase(record.decoded()))
        }
        let field = ["change": "effective", "meter": "meter"][values["do"]] ?? "end"
        do {
            let action = try await action(id, values, field)
            if values["do"] == "close", !ConfirmationPage.isConfirmed(values) {
                let names = try await routes.store.deviceNames(of: visitor.account)
                let name = names[record.text("externalIdHash")].map { "\($0) (\(id))" } ?? "\(id)"
                return ConfirmationPage.page(
                    """
                    \(user: name) is permanently closed: later readings are refused.
                    """,
                    values, to: "/my/devices/\(id)", "Yes, close it", place: "/my/devices",
                    isGrave: true)
            }
            try await signed(action)
        } catch let problem as RowProblem {
            return try await page(
                text, values, problems: [problem.column ?? field: problem.message.localized])
        } catch ClientFailure.refused(let reason) {
            return try await page(text, values, problems: [field: reason.localized])
        }
        return try await page(text, notice: .done("It is recorded."))
    }

    /// - Parameter field: the one whose moment or number counts.
    private func action(
        _ id: DeviceID, _ values: FormValues, _ field: String
    ) async throws -> ProtoTransactionBody.OneOf_Action {
        if values["do"] == "meter" {
            guard let hash = DeviceNaming.hash(ofMeter: values["meter"]) else {
                throw RowProblem(
                    line: 1, column: "meter",
                    message: Phrase(verbatim: "That is not a serial number."))
            }
            return .handOverMeter(
                .with {
                    $0.device = id.rawValue
                    $0.meterHash = Data(hash.bytes)
                })
        }
        let moment = values.filled(field).map { Moment(argument: $0) }
        if case .some(.none) = moment {
            throw RowProblem(
                line: 1, column: field, message: Phrase(verbatim: "A day, such as 2026-07-01."))
        }
        let effective = moment??.timestamp.rawValue ?? 0
        // No change of an earlier day can follow it, and nobody can take it back.
        guard effective < Entrance.now + 366 * 86_400 else {
            throw RowProblem(
                line: 1, column: field,
                message: Phrase(verbatim: "That is more than a year ahead: is the year right?"))
        }
        guard values["do"] == "change" else {
            return .closeDevice(
                .with {
                    $0.device = id.rawValue
                    $0.effective = effective
                })
        }
        var revision = DeviceRevision()
        revision.capacity = values.filled("capacity")
        revision.kind = values.filled("deviceDescription")
        revision.offTaker = values.filled("offTaker")
        let last = try await routes.client.json("/v1/devices/\(id)/revisions?limit=1")
        guard let last = last.items.first, let old = try last.decoded(as: V1.Device.self).details
        else {
            throw ClientFailure.failed(
                "the node's device is not in a format that this program knows")
        }
        let details = try revision.applied(to: old)
        guard details != old else {
            throw RowProblem(
                line: 1, column: "capacity", message: Phrase(verbatim: "Nothing is changed yet."))
        }
        return .updateDevice(
            .with {
                $0.device = id.rawValue
                $0.effective = effective
                $0.details = details
            })
    }
}
