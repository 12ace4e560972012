# What Prometheus should call an operator for, for each node that it watches. Severity "page" means now, at
# three in the morning too; "ticket" can wait for the day.
groups:
  - name: drec
    rules:
      # A node that is gone answers nothing, so no metric of its own can say it.
      - alert: DrecNodeGone
        # While its scrapes fail, the alert also keeps itself firing, however long that takes.
        expr: >-
          (max by (instance) (last_over_time(drec_build_info[1d]))
            or max by (instance) (ALERTS{alertname="DrecNodeGone"}) and on (instance) up == 0)
          unless on (instance) drec_build_info
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          do: "systemctl status drec-node, then journalctl -u drec-node -n 50"
      - alert: DrecNotReady
        expr: drec_ready == 0
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} may show what is old or wrong"
          do: "drec node status says why and what to do"
      - alert: DrecNothingBecomesFinal
        expr: drec_stalled == 1
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} sees that the network makes nothing final"
          do: "drec node status names the authorities that are missing; the manual's page Troubleshooting"
      - alert: DrecSignsNothing
        expr: drec_signs_nothing == 1
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "The authority of {{ $labels.instance }} does not vote"
          do: "drec node status says why; never copy safety.sqlite from elsewhere"
      # The counter remembers what was before the node's start: only what is new since yesterday counts.
      - alert: DrecSignedTwice
        expr: >-
          drec_consensus_evidence_total > 0
          unless drec_consensus_evidence_total == drec_consensus_evidence_total offset 1d
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} saw an authority sign two different votes"
          do: "drec authority evidence names it; its key may be in two places"
      - alert: DrecLogContradicted
        expr: >-
          drec_log_contradictions_total > 0
          unless drec_log_contradictions_total == drec_log_contradictions_total offset 1d
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} saw an authority cosign another log than the chain's"
          do: "journalctl -u drec-node names the authority; ask its member"
      - alert: DrecDiskFull
        expr: drec_disk_free_bytes < 1e9
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanize1024 }}B of disk left"
          do: "Make room: when the disk is full, the node can write no more"
      - alert: DrecDiskFills
        expr: predict_linear(drec_disk_free_bytes[1d], 7 * 86400) < 0
        for: 6h
        labels: {severity: ticket}
        annotations:
          summary: "The disk of {{ $labels.instance }} is full within a week"
          do: "Make room, or move /var/lib/drec to a larger disk while the node is stopped"
      - alert: DrecAuthorityAway
        expr: drec_authorities_connected < drec_authorities
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} reaches {{ $value }} authorities, not all"
          do: "drec node status names who is away; ask that member"
      - alert: DrecClockOff
        expr: drec_clock_lag_seconds != 0
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "The clock of {{ $labels.instance }} is {{ $value }} s behind the others'"
          do: "Set it, and keep it set: timedatectl set-ntp true"
      - alert: DrecTurnsAway
        expr: increase(drec_dropped_transactions_total[10m]) > 0
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has no room for all transactions that members send"
          do: "Look on the dashboard who sends so much; members' programs try again by themselves"
      - alert: DrecStartsAgain
        expr: resets(drec_uptime_seconds[1h]) > 3
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has started {{ $value }} times within an hour"
          do: "journalctl -u drec-node -p warning shows what ended it"
      - alert: DrecFileDamaged
        expr: drec_troubles{kind="file"} > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "A file of {{ $labels.instance }} is damaged or missing"
          do: "drec node status names it; keep your older backups"
      - alert: DrecRequestsFail
        expr: drec_troubles{kind="failedRequests"} > 0
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} answers requests with status 500"
          do: "journalctl -u drec-node -p err names the routes"
      - alert: DrecRoutineFails
        expr: drec_troubles{kind="routine"} > 0
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "Background work of the portal of {{ $labels.instance }} fails"
          do: "drec node status names the routine, and the log its error"
      - alert: DrecMailFails
        expr: drec_troubles{kind="mail"} > 0
        for: 30m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} cannot send mail"
          do: "journalctl -u drec-node has the mail program's error; the mail stays queued"
      - alert: DrecSourceFails
        expr: drec_troubles{kind="source"} > 0
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} cannot read a partner's database"
          do: "drec node source list says why"
      - alert: DrecBackupMissing
        expr: drec_troubles{kind="backup"} > 0
        for: 1m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} has no recent good backup"
          do: "drec node status says why; run drec node backup"
      - alert: DrecDocumentsNotCopied
        expr: drec_troubles{kind="documents"} > 0
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "Only {{ $labels.instance }} has some private documents"
          do: "Other members must be connected, up to date and have room"
      - alert: DrecOwnAuthorityFails
        expr: drec_troubles{kind="ownAuthority"} > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "The authority behind {{ $labels.instance }} does not work"
          do: "drec node status says why"
      - alert: DrecChangeWouldHalt
        expr: drec_troubles{kind="haltingChange"} > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "An open change of the authorities would stop the network"
          do: "drec node status names the nodes to start, and the change to cancel"
      - alert: DrecMemberSuspended
        expr: drec_troubles{kind="memberSuspended"} > 0
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "A member's account is suspended"
          do: "Reinstate it or remove its seat: the manual's page Lost-members"
      - alert: DrecSettingMissing
        expr: drec_troubles{kind="settings"} > 0
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }} lacks a setting that it needs"
          do: "drec node status names it"
