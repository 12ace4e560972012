/// Whether a device used a particular meter from one of its revisions on.
package struct MeterUse {
    let effective: UInt64
    let isInUse: Bool

    package init(effective: UInt64, isInUse: Bool) {
        self.effective = effective
        self.isInUse = isInUse
    }

    /// When the device last released the meter, in seconds; 0 if it never did.
    package static func release(in revisions: [MeterUse]) -> UInt64 {
        let sorted = revisions.sorted { $0.effective < $1.effective }
        return zip(sorted, sorted.dropFirst()).filter { $0.isInUse && !$1.isInUse }.last?.1
            .effective
            ?? 0
    }
}
