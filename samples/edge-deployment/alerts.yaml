# Prometheus rules for a job named clusterjar. EdgeBackupOld suits --backup-interval 6h.
# EdgeEventsLost fires until the machine restarts.
groups:
  - name: clusterjar
    rules:
      - alert: EdgeMachineDown
        expr: up{job="clusterjar"} == 0 or clusterjar_live == 0
        for: 2m
      - alert: EdgeMachineNotReady
        expr: clusterjar_ready == 0
        for: 5m
      - alert: EdgeDataAtRisk
        expr: clusterjar_reason_active{code=~"QUORUM_LOST|SITE_SPLIT|WRITES_UNCONFIRMED|DISK_FAILING|WRONG_DIRECTORY|KEYS_EVICTED|WRITE_SKIPPED|DATA_REPLACED"} == 1
        for: 2m
      - alert: EdgeMachineHasReason
        expr: clusterjar_reason_active{code!="RESIZING"} == 1
        for: 30m
        annotations:
          summary: "{{ $labels.machine }} reports {{ $labels.code }}"
      - alert: EdgeResizeStuck
        expr: clusterjar_reason_active{code="RESIZING"} == 1
        for: 6h
      - alert: EdgeBackupOld
        expr: time() - clusterjar_backup_last_success_timestamp_seconds > 13 * 3600
        for: 30m
      - alert: EdgeCertificateExpiring
        expr: clusterjar_certificate_expiry_seconds - time() < 14 * 86400
      - alert: EdgeHeapFilling
        expr: sum without (node) (clusterjar_memory_used_bytes) / clusterjar_heap_max_bytes > 0.5
        for: 15m
      - alert: EdgeDiskFilling
        expr: clusterjar_disk_free_bytes / clusterjar_disk_total_bytes < 0.15
        for: 15m
      - alert: EdgeDataOld
        expr: clusterjar_replication_age_seconds > 3600
      - alert: EdgeOutboxBehind
        expr: min_over_time(clusterjar_outbox_depth_events[1h]) > 1000
      - alert: EdgeEventsLost
        expr: clusterjar_outbox_lost_events > 0
