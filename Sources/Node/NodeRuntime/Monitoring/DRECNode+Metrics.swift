import Gateway

extension DRECNode {
    /// Brings the gauges up to date that are read when metrics are asked for.
    package func show(in metrics: PrometheusRegistry) {
        let status = gateway.presentStatus
        let operation = gateway.presentOperation
        func set(_ name: String, _ value: Bool) { metrics.setGauge(name, value ? 1 : 0) }
        metrics.setGauge("drec_build_info", 1, [("version", status.version)])
        set("drec_ready", status.notReadyBecause == nil)
        set("drec_stalled", operation.stalledBecause != nil)
        set("drec_signs_nothing", operation.agreement?.silentBecause != nil)
        let troubles: [NodeTrouble] = NodeTrouble.all(status, operation)
        for kind in NodeTrouble.Kind.allCases {
            let count: Int = troubles.count { $0.kind == kind }
            metrics.setGauge("drec_troubles", Double(count), [("kind", kind.rawValue)])
        }
        metrics.setGauge("drec_pending_transactions", Double(pendingTransactions))
        metrics.setGauge("drec_dropped_transactions", Double(droppedTransactions))
        metrics.setGauge("drec_uptime_seconds", Double(operation.uptimeMilliseconds) / 1_000)
        metrics.setGauge("drec_chain_bytes", Double(operation.disk.chainBytes))
        if let free = operation.disk.freeBytes {
            metrics.setGauge("drec_disk_free_bytes", Double(free))
        }
        metrics.setGauge(
            "drec_clock_lag_seconds", Double(operation.clockLagMilliseconds ?? 0) / 1_000)
        // Before the chain is loaded nothing is known of these.
        guard operation.agreement != nil else { return }
        metrics.setGauge(
            "drec_last_block_timestamp_seconds", Double(status.headTimeMilliseconds) / 1_000)
        metrics.setGauge("drec_authorities", Double(operation.authorities.count))
        metrics.setGauge("drec_authorities_connected", Double(operation.connectedCount))
        metrics.setGauge("drec_authorities_needed", Double(operation.quorum))
    }
}
