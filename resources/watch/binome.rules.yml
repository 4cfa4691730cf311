# SPDX-FileCopyrightText: 2026 The Binôme authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Prometheus alert rules for the metrics of `binomectl watch`. BinomeWatcherDown expects the scrape
# job to be named "binome". A cluster that several watchers poll raises each alert once.
groups:
  - name: binome-clusters
    rules:
      - alert: BinomeServiceDown
        expr: >
          max by (cluster) (binome_verdict{verdict="service", state="critical"}) == 1
          unless on (cluster) binome_incident_open{planned="true"}
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }}: a guest is down or the cluster has no quorum"

      - alert: BinomeDataAtRisk
        expr: >
          max by (cluster) (binome_verdict{verdict="data", state="critical"}) == 1
          unless on (cluster) binome_incident_open{planned="true"}
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }}: replication has failed"

      - alert: BinomeReplicationDegraded
        expr: >
          max by (cluster) (binome_verdict{verdict="data", state="warning"}) == 1
          unless on (cluster) binome_incident_open{planned="true"}
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.cluster }}: a replica is not up to date"

      - alert: BinomeFailoverNotReady
        expr: >
          max by (cluster) (binome_verdict{verdict="failover", state="ok"}) == 0
          unless on (cluster) binome_incident_open{planned="true"}
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.cluster }}: the cluster may not survive the next failure"

      - alert: BinomeQuorumServerLost
        expr: max by (cluster, node) (binome_quorum_server_vote) == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.cluster }}: {{ $labels.node }} has lost the vote of the quorum server"

      - alert: BinomeFencePathDown
        expr: max by (cluster, node, target) (binome_fence_path_up) == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.cluster }}: {{ $labels.node }} cannot reach the BMC of {{ $labels.target }}"

      # Maintenance silences the alerts above, so it must not be forgotten.
      - alert: BinomeLongMaintenance
        expr: max by (cluster) (binome_incident_open{planned="true"}) == 1
        for: 8h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.cluster }}: maintenance has lasted more than 8 hours"

      - alert: BinomeClusterUnreachable
        expr: max by (cluster) (binome_machine_reachable{kind="node"}) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.cluster }}: the watcher cannot reach any node"

      - alert: BinomeVerdictUnknown
        expr: >
          max by (cluster) (binome_cluster_info)
          unless on (cluster) count by (cluster) (max by (cluster, verdict) (binome_verdict)) == 3
          unless on (cluster) max by (cluster) (binome_machine_reachable{kind="node"}) == 0
          unless on (cluster) binome_incident_open{planned="true"}
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.cluster }}: the Service, Data or Failover verdict is unknown"

  - name: binome-watchers
    rules:
      # The second condition covers a metrics file that is stale or has been removed.
      - alert: BinomeWatcherDown
        expr: up{job="binome"} == 0 or time() - max_over_time(binome_watch_timestamp_seconds[1d]) > 120
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The watcher on {{ $labels.instance }} is not running"

      - alert: BinomeAlertsNotDelivered
        expr: binome_watch_queued_alerts > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The watcher on {{ $labels.instance }} cannot send to {{ $labels.target }}"

      - alert: BinomeWatcherCannotWrite
        expr: min by (instance) ({__name__=~"binome_watch_queue_stored|binome_incidents_stored"}) == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The watcher on {{ $labels.instance }} cannot write to its state folder"
