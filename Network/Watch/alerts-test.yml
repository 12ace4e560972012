# promtool test rules alerts-test.yml: each alert comes when it should, and a healthy node raises none.
rule_files: [alerts.yml]
evaluation_interval: 1m
tests:
  - name: a node in good order
    interval: 1m
    input_series:
      - {series: 'drec_build_info{instance="a",version="1"}', values: "1x2000"}
      - {series: 'drec_ready{instance="a"}', values: "1x2000"}
      - {series: 'drec_stalled{instance="a"}', values: "0x2000"}
      - {series: 'drec_signs_nothing{instance="a"}', values: "0x2000"}
      - {series: 'drec_disk_free_bytes{instance="a"}', values: "90000000000-1000x2000"}
      - {series: 'drec_authorities{instance="a"}', values: "4x2000"}
      - {series: 'drec_authorities_connected{instance="a"}', values: "4x2000"}
      - {series: 'drec_clock_lag_seconds{instance="a"}', values: "0x2000"}
      - {series: 'drec_dropped_transactions_total{instance="a"}', values: "7x2000"}
      - {series: 'drec_uptime_seconds{instance="a"}', values: "0+60x2000"}
      - {series: 'drec_troubles{instance="a",kind="file"}', values: "0x2000"}
      - {series: 'drec_troubles{instance="a",kind="failedRequests"}', values: "0x2000"}
      - {series: 'drec_troubles{instance="a",kind="routine"}', values: "0x2000"}
      - {series: 'drec_troubles{instance="a",kind="mail"}', values: "0x2000"}
      - {series: 'drec_troubles{instance="a",kind="source"}', values: "0x2000"}
      - {series: 'drec_troubles{instance="a",kind="backup"}', values: "0x2000"}
      - {series: 'drec_troubles{instance="a",kind="documents"}', values: "0x2000"}
      - {series: 'drec_troubles{instance="a",kind="ownAuthority"}', values: "0x2000"}
      - {series: 'drec_troubles{instance="a",kind="haltingChange"}', values: "0x2000"}
      - {series: 'drec_troubles{instance="a",kind="memberSuspended"}', values: "0x2000"}
      - {series: 'drec_troubles{instance="a",kind="settings"}', values: "0x2000"}
      # Seen days ago and dealt with.
      - {series: 'drec_consensus_evidence_total{instance="a"}', values: "2x2000"}
      - {series: 'drec_log_contradictions_total{instance="a"}', values: "1x2000"}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertstate="firing"})', eval_time: 30h, exp_samples: []}
  - name: a node with every trouble at once
    interval: 1m
    input_series:
      - {series: 'drec_build_info{instance="b",version="1"}', values: "1x2000"}
      - {series: 'drec_ready{instance="b"}', values: "0x2000"}
      - {series: 'drec_stalled{instance="b"}', values: "1x2000"}
      - {series: 'drec_signs_nothing{instance="b"}', values: "1x2000"}
      - {series: 'drec_disk_free_bytes{instance="b"}', values: "2000000000-1000000x2000"}
      - {series: 'drec_authorities{instance="b"}', values: "4x2000"}
      - {series: 'drec_authorities_connected{instance="b"}', values: "3x2000"}
      - {series: 'drec_clock_lag_seconds{instance="b"}', values: "-4x2000"}
      - {series: 'drec_dropped_transactions_total{instance="b"}', values: "0+5x2000"}
      - {series: 'drec_uptime_seconds{instance="b"}', values: "0 60 0 60 0 60 0 60 0 60 _x1990"}
      - {series: 'drec_troubles{instance="b",kind="file"}', values: "1x2000"}
      - {series: 'drec_troubles{instance="b",kind="failedRequests"}', values: "1x2000"}
      - {series: 'drec_troubles{instance="b",kind="routine"}', values: "1x2000"}
      - {series: 'drec_troubles{instance="b",kind="mail"}', values: "1x2000"}
      - {series: 'drec_troubles{instance="b",kind="source"}', values: "1x2000"}
      - {series: 'drec_troubles{instance="b",kind="backup"}', values: "1x2000"}
      - {series: 'drec_troubles{instance="b",kind="documents"}', values: "1x2000"}
      - {series: 'drec_troubles{instance="b",kind="ownAuthority"}', values: "1x2000"}
      - {series: 'drec_troubles{instance="b",kind="haltingChange"}', values: "1x2000"}
      - {series: 'drec_troubles{instance="b",kind="memberSuspended"}', values: "1x2000"}
      - {series: 'drec_troubles{instance="b",kind="settings"}', values: "1x2000"}
      # The first one ever: the series begins with it.
      - {series: 'drec_consensus_evidence_total{instance="b"}', values: "_x1000 1x1000"}
      - {series: 'drec_log_contradictions_total{instance="b"}', values: "_x1000 1x1000"}
    promql_expr_test:
      - expr: 'count by (alertname) (last_over_time(ALERTS{alertstate="firing"}[30h]))'
        eval_time: 30h
        exp_samples:
          - {labels: '{alertname="DrecNotReady"}', value: 1}
          - {labels: '{alertname="DrecNothingBecomesFinal"}', value: 1}
          - {labels: '{alertname="DrecSignsNothing"}', value: 1}
          - {labels: '{alertname="DrecSignedTwice"}', value: 1}
          - {labels: '{alertname="DrecLogContradicted"}', value: 1}
          - {labels: '{alertname="DrecDiskFull"}', value: 1}
          - {labels: '{alertname="DrecDiskFills"}', value: 1}
          - {labels: '{alertname="DrecAuthorityAway"}', value: 1}
          - {labels: '{alertname="DrecClockOff"}', value: 1}
          - {labels: '{alertname="DrecTurnsAway"}', value: 1}
          - {labels: '{alertname="DrecStartsAgain"}', value: 1}
          - {labels: '{alertname="DrecFileDamaged"}', value: 1}
          - {labels: '{alertname="DrecRequestsFail"}', value: 1}
          - {labels: '{alertname="DrecRoutineFails"}', value: 1}
          - {labels: '{alertname="DrecMailFails"}', value: 1}
          - {labels: '{alertname="DrecSourceFails"}', value: 1}
          - {labels: '{alertname="DrecBackupMissing"}', value: 1}
          - {labels: '{alertname="DrecDocumentsNotCopied"}', value: 1}
          - {labels: '{alertname="DrecOwnAuthorityFails"}', value: 1}
          - {labels: '{alertname="DrecChangeWouldHalt"}', value: 1}
          - {labels: '{alertname="DrecMemberSuspended"}', value: 1}
          - {labels: '{alertname="DrecSettingMissing"}', value: 1}
  - name: a node that is gone
    interval: 1m
    input_series:
      - {series: 'drec_build_info{instance="c",version="1"}', values: "1x10 _x3000"}
      - {series: 'up{instance="c"}', values: "1x10 0x3000"}
      - {series: 'drec_build_info{instance="d",version="1"}', values: "1x3010"}
    alert_rule_test:
      - {alertname: DrecNodeGone, eval_time: 5m, exp_alerts: []}
      - alertname: DrecNodeGone
        eval_time: 30m
        exp_alerts: &gone
          - exp_labels: {severity: page, instance: c}
            exp_annotations:
              summary: "c does not answer"
              do: "systemctl status drec-node, then journalctl -u drec-node -n 50"
      - {alertname: DrecNodeGone, eval_time: 48h, exp_alerts: *gone}
