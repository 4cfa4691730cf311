# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# promtool test rules rules.test.yml
# In each test, cluster "down" must raise the alert and the other clusters must not.
rule_files: [../../resources/watch/binome.rules.yml]
evaluation_interval: 1m
tests:
  - name: verdicts
    interval: 1m
    input_series:
      - {series: 'binome_verdict{cluster="down",verdict="service",state="critical",instance="a"}', values: 1x20}
      - {series: 'binome_verdict{cluster="down",verdict="service",state="critical",instance="b"}', values: 1x20}
      - {series: 'binome_verdict{cluster="down",verdict="data",state="critical"}', values: 1x5 0x15}
      - {series: 'binome_verdict{cluster="down",verdict="data",state="warning"}', values: 0x5 1x20}
      - {series: 'binome_verdict{cluster="down",verdict="failover",state="ok"}', values: 0x20}
      - {series: 'binome_verdict{cluster="healthy",verdict="service",state="critical"}', values: 0x30}
      - {series: 'binome_verdict{cluster="healthy",verdict="data",state="critical"}', values: 0x30}
      - {series: 'binome_verdict{cluster="healthy",verdict="data",state="warning"}', values: 0x30}
      - {series: 'binome_verdict{cluster="healthy",verdict="failover",state="ok"}', values: 1x30}
      - {series: 'binome_verdict{cluster="planned",verdict="service",state="critical"}', values: 1x30}
      - {series: 'binome_verdict{cluster="planned",verdict="data",state="critical"}', values: 1x30}
      - {series: 'binome_verdict{cluster="planned",verdict="data",state="warning"}', values: 1x30}
      - {series: 'binome_verdict{cluster="planned",verdict="failover",state="ok"}', values: 0x30}
      - {series: 'binome_incident_open{cluster="planned",planned="true"}', values: 1x30}
      - {series: 'binome_incident_open{cluster="down",planned="false"}', values: 1x30}
    alert_rule_test:
      - {eval_time: 0m, alertname: BinomeServiceDown}
      - eval_time: 1m
        alertname: BinomeServiceDown
        exp_alerts:
          - exp_labels: {cluster: down, severity: critical}
            exp_annotations: {summary: "down: a guest is down or the cluster has no quorum"}
      - eval_time: 1m
        alertname: BinomeDataAtRisk
        exp_alerts:
          - exp_labels: {cluster: down, severity: critical}
            exp_annotations: {summary: "down: replication has failed"}
      - {eval_time: 10m, alertname: BinomeDataAtRisk}
      - {eval_time: 15m, alertname: BinomeReplicationDegraded}
      - eval_time: 22m
        alertname: BinomeReplicationDegraded
        exp_alerts:
          - exp_labels: {cluster: down, severity: warning}
            exp_annotations: {summary: "down: a replica is not up to date"}
      - {eval_time: 4m, alertname: BinomeFailoverNotReady}
      - eval_time: 6m
        alertname: BinomeFailoverNotReady
        exp_alerts:
          - exp_labels: {cluster: down, severity: warning}
            exp_annotations: {summary: "down: the cluster may not survive the next failure"}

  - name: quorum server and fencing
    interval: 1m
    input_series:
      - {series: 'binome_quorum_server_vote{cluster="down",node="n1"}', values: 0x10}
      - {series: 'binome_quorum_server_vote{cluster="brief",node="n1"}', values: 1x4 0 1x5}
      - {series: 'binome_fence_path_up{cluster="down",node="n1",target="n2"}', values: 0x10}
      - {series: 'binome_fence_path_up{cluster="down",node="n2",target="n1"}', values: 1x10}
    alert_rule_test:
      - eval_time: 5m
        alertname: BinomeQuorumServerLost
        exp_alerts:
          - exp_labels: {cluster: down, node: n1, severity: warning}
            exp_annotations: {summary: "down: n1 has lost the vote of the quorum server"}
      - eval_time: 6m
        alertname: BinomeFencePathDown
        exp_alerts:
          - exp_labels: {cluster: down, node: n1, target: n2, severity: warning}
            exp_annotations: {summary: "down: n1 cannot reach the BMC of n2"}

  - name: forgotten maintenance
    interval: 1m
    input_series:
      - {series: 'binome_incident_open{cluster="down",planned="true"}', values: 1x500}
      - {series: 'binome_incident_open{cluster="unplanned",planned="false"}', values: 1x500}
    alert_rule_test:
      - {eval_time: 7h, alertname: BinomeLongMaintenance}
      - eval_time: 8h1m
        alertname: BinomeLongMaintenance
        exp_alerts:
          - exp_labels: {cluster: down, severity: warning}
            exp_annotations: {summary: "down: maintenance has lasted more than 8 hours"}

  - name: unknown is neither up nor down
    interval: 1m
    input_series:
      - {series: 'binome_cluster_info{cluster="down"}', values: 1x20}
      - {series: 'binome_machine_reachable{cluster="down",kind="node",machine="n1"}', values: 0x20}
      - {series: 'binome_machine_reachable{cluster="down",kind="quorum-server",machine="qs"}', values: 1x20}
      - {series: 'binome_cluster_info{cluster="unknown"}', values: 1x20}
      - {series: 'binome_machine_reachable{cluster="unknown",kind="node",machine="n1"}', values: 1x20}
      - {series: 'binome_machine_reachable{cluster="unknown",kind="node",machine="n2"}', values: 0x20}
      - {series: 'binome_verdict{cluster="unknown",verdict="service",state="ok"}', values: 1x20}
      - {series: 'binome_cluster_info{cluster="healthy"}', values: 1x20}
      - {series: 'binome_verdict{cluster="healthy",verdict="service",state="ok"}', values: 1x20}
      - {series: 'binome_verdict{cluster="healthy",verdict="data",state="ok"}', values: 1x20}
      - {series: 'binome_verdict{cluster="healthy",verdict="failover",state="ok"}', values: 1x20}
    alert_rule_test:
      - {eval_time: 11m, alertname: BinomeServiceDown}
      - {eval_time: 11m, alertname: BinomeFailoverNotReady}
      - eval_time: 11m
        alertname: BinomeClusterUnreachable
        exp_alerts:
          - exp_labels: {cluster: down, severity: critical}
            exp_annotations: {summary: "down: the watcher cannot reach any node"}
      - eval_time: 11m
        alertname: BinomeVerdictUnknown
        exp_alerts:
          - exp_labels: {cluster: unknown, severity: warning}
            exp_annotations: {summary: "unknown: the Service, Data or Failover verdict is unknown"}

  - name: watchers
    interval: 1m
    input_series:
      - {series: 'up{job="binome",instance="down"}', values: 0x20}
      - {series: 'up{job="binome",instance="healthy"}', values: 1x20}
      - {series: 'up{job="other",instance="other"}', values: 0x20}
      - {series: 'binome_watch_timestamp_seconds{instance="old-file"}', values: 0x20}
      - {series: 'binome_watch_timestamp_seconds{instance="no-file"}', values: 0 stale}
      - {series: 'binome_watch_timestamp_seconds{instance="healthy"}', values: 0+60x20}
      - {series: 'binome_watch_queued_alerts{instance="healthy",target="mail"}', values: 2x20}
      - {series: 'binome_watch_queued_alerts{instance="healthy",target="slack"}', values: 1 0x19}
      - {series: 'binome_watch_queue_stored{instance="healthy"}', values: 1x20}
      - {series: 'binome_watch_queue_stored{instance="full"}', values: 1x20}
      - {series: 'binome_incidents_stored{instance="full",cluster="a"}', values: 0x20}
    alert_rule_test:
      - eval_time: 6m
        alertname: BinomeWatcherDown
        exp_alerts:
          - exp_labels: {job: binome, instance: down, severity: critical}
            exp_annotations: {summary: The watcher on down is not running}
          - exp_labels: {instance: old-file, severity: critical}
            exp_annotations: {summary: The watcher on old-file is not running}
          - exp_labels: {instance: no-file, severity: critical}
            exp_annotations: {summary: The watcher on no-file is not running}
      - eval_time: 11m
        alertname: BinomeAlertsNotDelivered
        exp_alerts:
          - exp_labels: {instance: healthy, target: mail, severity: warning}
            exp_annotations: {summary: The watcher on healthy cannot send to mail}
      - eval_time: 6m
        alertname: BinomeWatcherCannotWrite
        exp_alerts:
          - exp_labels: {instance: full, severity: warning}
            exp_annotations: {summary: The watcher on full cannot write to its state folder}
