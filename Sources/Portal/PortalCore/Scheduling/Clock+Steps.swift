extension Clock where Duration == Swift.Duration {
    /// Sleeps for a time limit, which is usually cancelled long before it is over.
    ///
    /// Swift frees a cancelled sleep and its task only when the time is over. With a limit of
    /// hours, every finished job would hold memory for hours. In steps it does so for one step.
    func sleepInSteps(for duration: Duration, step: Duration = .seconds(10)) async throws {
        let end: Instant = now.advanced(by: duration)
        repeat {
            try await sleep(until: min(end, now.advanced(by: step)), tolerance: nil)
        } while now < end
    }
}
