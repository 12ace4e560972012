package import Client
package import Intake
import PortalImports

/// Choices as the fields of a form, or as the parameters of a token's request.
extension ReadChoices {
    package static let names =
        ReadChoice.allCases.flatMap(\.fieldNames) + [
            clientsName, groupingName, waitName, declaredName,
        ]
    package static let declaredName: String = "declared"
    /// The opposite of ``declaredName``, and the default.
    package static let waitName: String = "wait"
    package static let doubtsName: String = "acceptDoubts"
    package static let clientsName = "clients"
    package static let groupingName = "groupEvidence"
    /// A field that each column of the review's table has: `3:generation`, or empty if detected.
    package static let roleName = "role"
    /// Marks a form that states all choices, even if it leaves all of them empty.
    package static let completeName = "chosen"

    /// - Parameter lookup: the values of a field.
    package init(lookup: (String) -> [String]) {
        self.init()
        for choice in ReadChoice.allCases {
            self[choice] = choice.fieldNames.flatMap(lookup).filter { !$0.isEmpty }
        }
        let assigned = lookup(Self.roleName).compactMap { text -> (Int, ColumnRole)? in
            let parts = text.split(separator: ":")
            guard parts.count == 2, let index = UInt16(parts[0]),
                let role = ColumnRole(rawValue: String(parts[1]))
            else { return nil }
            return (Int(index), role)
        }
        roles = assigned.isEmpty ? nil : Dictionary(assigned) { $1 }
        servesClients = lookup(Self.clientsName).first == "yes" ? true : nil
        usesAllowance = lookup(Self.declaredName).contains("yes") ? true : nil
        acceptsDoubts = lookup(Self.doubtsName).first == "yes" ? true : nil
        groupsEvidence = lookup(Self.groupingName).first == "yes" ? true : nil
    }

    /// The choices of a form; the earlier ones if it has none of the fields.
    package init(_ values: FormValues, else earlier: ReadChoices) {
        self.init { values.all($0).count > 1 ? values.all($0) : [values[$0]] }
        if self == ReadChoices(), values.filled(Self.completeName) == nil { self = earlier }
    }

    package subscript(choice: ReadChoice) -> [String] {
        get {
            guard let path = choice.single else { return choice == .column ? columns : only }
            return self[keyPath: path].map { [$0] } ?? []
        }
        set {
            if let path = choice.single {
                self[keyPath: path] = newValue.first
            } else if choice == .column {
                columns = newValue
            } else {
                only = newValue
            }
        }
    }

    package var fields: [(String, String)] {
        var fields = [(Self.completeName, "yes")]
        for choice in ReadChoice.allCases { fields += self[choice].map { (choice.rawValue, $0) } }
        for (index, role) in (roles ?? [:]).sorted(by: { $0.key < $1.key }) {
            fields.append((Self.roleName, role.value(at: index)))
        }
        if groupsEvidence == true { fields.append((Self.groupingName, "yes")) }
        return fields + (servesClients == true ? [(Self.clientsName, "yes")] : [])
    }
}

extension ColumnRole {
    package func value(at index: Int) -> String { "\(index):\(rawValue)" }
}

extension ReadChoice {
    /// Nil for a choice that can have several values.
    fileprivate var single: WritableKeyPath<ReadChoices, String?>? {
        switch self {
        case .device: \.device
        case .timestamp: \.timestamp
        case .interval: \.interval
        case .timeZone: \.timeZone
        case .kind: \.kind
        case .unit: \.unit
        case .dates: \.dates
        case .decimal: \.decimal
        case .sheet: \.sheet
        case .column, .only: nil
        }
    }
}
