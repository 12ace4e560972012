package import Localization
package import Wire

/// A value for the off-chain profile of a device.
package struct ProfileField: Hashable, Sendable {
    /// The column's name as the platform spells it.
    package let name: String
    package let value: String
}

/// A device as a file describes it, ready for registration.
package struct DeviceRow: Hashable, Sendable {
    /// Line in the file, from 1.
    package let line: Int
    package let externalID: ExternalID
    /// The same as the file spells it.
    package var writtenName: String {
        profile.first { $0.name == "externalId" }?.value ?? externalID.text
    }
    /// What goes on the chain, without meter and profile root.
    package var details: ProtoDeviceDetails
    /// What stays beside the chain: the columns that ``details`` has not, or has only rounded or
    /// mapped, in the platform's order and without blank ones.
    package let profile: [ProfileField]
    /// The meter's serial number, where the file has it; its hash goes on the chain.
    package let meterSerial: String?
    /// What is most likely a slip.
    package let doubts: [Phrase]
    /// Seconds; earlier energy is claimed elsewhere. 0 if all of it counts.
    package var countsFrom: UInt64 = 0
    /// The owner that the platform's column names. The submitting account owns the device anyway.
    package var organisation = ""
    /// The client that is to own the device; nil unless the file has a column for clients.
    package var client: String?
}
