package import Primitives

/// When and by which devices the energy of some D-RECs was generated, however many readings it has.
package struct GenerationSummary: Sendable {
    /// From the start of the first reading to the end of the last; nil if no reading is known.
    package var period: Range<Timestamp>?
    /// Years after their vintages from which attested D-RECs got energy (L35).
    package var laterYears: Set<UInt32> = []
    /// Ascending.
    package var devices: [DeviceID] = []
    /// Whether some of the energy was derived from payments.
    package var isEstimated = false
    /// False if some readings are older than the history that the node holds.
    package var isComplete = true
    /// Notes on evidence that was restored, corrected or replaced.
    package var history: [Standing.Fact] = []
    /// Every run of registry certificates that the D-RECs touch.
    package var certificates: [CertificateRecord] = []

    package init() {}
}
