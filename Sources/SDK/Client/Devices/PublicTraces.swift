import LedgerSchema
package import Localization
import Primitives

/// The ways in which a stranger can still find a device whose private data is erased.
package enum PublicTraces {
    /// - Parameter plainDevices: the number of the owner's devices with a plain hash.
    package static func sentences(of device: V1.Device, plainDevices: Int) -> [Phrase] {
        var sentences: [Phrase] = []
        if device.externalIdHash.map(DeviceNaming.isPlain) == true {
            sentences.append(
                Phrase(
                    """
                    Anybody who guesses your name for {device}, such as a phone number, can find \
                    it and see its readings or paid days. Erasing does not change that.
                    """,
                    ["device": device.id.description]))
            if plainDevices > 0 { sentences.append(count(plainDevices)) }
        }
        if device.meterHash != nil {
            sentences.append(
                Phrase(
                    """
                    Anybody who knows its meter’s serial number can find the device. That check \
                    keeps a meter from being registered twice.
                    """))
        }
        return sentences
    }

    /// Nil if all of the owner's names are hidden.
    package static func summary(_ naming: DeviceNaming) -> Phrase? {
        guard naming.plainDevices > 0 else { return nil }
        let consequence: Phrase = Phrase(
            """
            Anybody who guesses such a name, for example a phone number, can find the device and \
            see its readings or paid days, even after an erasure. New names are hidden.
            """)
        return Phrase(sentences: [count(naming.plainDevices), consequence])
    }

    private static func count(_ devices: Int) -> Phrase {
        Phrase(
            "{count} of your devices has a name that an older program did not hide.",
            plural: "{count} of your devices have names that an older program did not hide.",
            count: devices)
    }
}
