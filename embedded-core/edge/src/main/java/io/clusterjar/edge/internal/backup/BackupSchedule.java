package io.clusterjar.edge.internal.backup;

import java.nio.file.Path;
import java.time.Duration;

/** The options of scheduled backups. Immutable. */
public record BackupSchedule(Path directory, Duration interval, int keep) {}
