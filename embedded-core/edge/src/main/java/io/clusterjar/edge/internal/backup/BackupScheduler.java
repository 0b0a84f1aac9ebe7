package io.clusterjar.edge.internal.backup;

import io.clusterjar.edge.EdgeEvent;
import io.clusterjar.edge.internal.machine.Machine;
import io.clusterjar.edge.internal.monitor.EdgeThread;
import io.clusterjar.edge.internal.monitor.Impact;
import io.clusterjar.edge.internal.monitor.ReasonCode;
import io.clusterjar.engine.persistence.rdb.BackupSpace;
import io.clusterjar.engine.port.disk.DiskBudget;
import io.clusterjar.engine.port.disk.Volume;
import io.clusterjar.runtime.os.ConfigFiles;
import io.clusterjar.runtime.os.FileDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Writes the scheduled backups of a machine on a thread of its own. It reads the wall clock only at the start and for
 * the names of files. Thread-safe.
 */
public final class BackupScheduler implements AutoCloseable {
    /** The longest wait at the start for a machine that is not ready, such as one whose site is forming. */
    private static final Duration START_WAIT = Duration.ofMinutes(1);

    private static final Duration START_POLL = Duration.ofMillis(250);

    /** The first delay after a failure. It doubles, up to the interval. */
    private static final Duration FIRST_RETRY = Duration.ofSeconds(30);

    /** A backup is overdue once it is late by the interval, but by at least and at most these times. */
    private static final Duration MIN_LATENESS = Duration.ofMinutes(2);

    private static final Duration MAX_LATENESS = Duration.ofHours(1);

    /** The longest wait for a backup that is blocked, as on a network file system that does not answer. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(20);

    /** The interval at which the backups check whether the data needs their space. */
    private static final Duration SPACE_POLL = Duration.ofSeconds(1);

    private final Machine machine;
    private final BackupSchedule schedule;
    private final Consumer<Path> writer;
    private final EdgeThread thread;
    private volatile boolean closed;
    private volatile long dueNs = System.nanoTime();
    private volatile @Nullable String failure;
    private long retryNs = System.nanoTime();
    /** Is 0 without a backup, and NaN until the directory has been read. */
    private volatile double lastSuccessSeconds = Double.NaN;

    private BackupScheduler(Machine machine, BackupSchedule schedule, Consumer<Path> writer) {
        this.machine = machine;
        this.schedule = schedule;
        this.writer = writer;
        thread = machine.monitor().newThread("clusterjar-" + machine.name() + "-backup", this::run);
    }

    /**
     * Starts the schedule, which ends when the machine closes.
     *
     * @param writer writes a verified backup to a file, or throws
     */
    public static BackupScheduler start(Machine machine, BackupSchedule schedule, Consumer<Path> writer) {
        BackupTarget.check(
                machine.settings(),
                schedule.directory().resolve("backup.rdb"),
                "The backup directory " + schedule.directory());
        BackupScheduler scheduler = machine.closeLater(new BackupScheduler(machine, schedule, writer));
        machine.monitor()
                .addReasons(Impact.DEGRADED, ReasonCode.BACKUP_FAILING, () -> scheduler.problems(System.nanoTime()));
        machine.monitor()
                .addGauge(
                        "backup.last.success.timestamp",
                        "seconds",
                        "Unix time of the last good scheduled backup, or 0 if there is none",
                        () -> scheduler.lastSuccessSeconds);
        scheduler.thread.start();
        return scheduler;
    }

    List<String> problems(long nowNs) {
        String failed = failure;
        Duration late = Duration.ofNanos(nowNs - dueNs);
        if (failed != null) {
            return List.of(failed);
        } else if (late.compareTo(MIN_LATENESS) > 0 && late.compareTo(min(schedule.interval(), MAX_LATENESS)) > 0) {
            return List.of("the scheduled backup is overdue by " + late.toMinutes() + " minutes");
        }
        return List.of();
    }

    private static Duration min(Duration first, Duration second) {
        return first.compareTo(second) < 0 ? first : second;
    }

    private void run() throws InterruptedException {
        try {
            repeat();
        } catch (InterruptedException e) {
            if (!closed) {
                throw e;
            }
        }
    }

    private void repeat() throws InterruptedException {
        BackupFiles files = null;
        Duration retry = FIRST_RETRY;
        while (!closed) {
            try {
                if (files == null) {
                    waitUntil(retryNs);
                    files = resume();
                }
                awaitDue(files);
                backUp(files);
                retry = FIRST_RETRY;
            } catch (IOException | RuntimeException | OutOfMemoryError e) {
                thread.onHandled(e);
                report("the scheduled backup failed: ", e);
                retry = min(retry, schedule.interval());
                retryNs = System.nanoTime() + retry.toNanos();
                waitUntil(System.nanoTime() + min(retry, SPACE_POLL).toNanos());
                retry = retry.multipliedBy(2);
            }
        }
    }

    /** Continues the interval of the last run. */
    private BackupFiles resume() throws IOException, InterruptedException {
        BackupFiles files = new BackupFiles(machine.settings().directory(), schedule.directory(), this::warn);
        Instant last = files.lastTime();
        lastSuccessSeconds = last == null ? 0 : (double) last.getEpochSecond();
        dueNs = System.nanoTime() + schedule.delayAfter(last, Instant.now()).toNanos();
        prune(files); // a lower limit frees space even if no further backup fits
        long endNs = System.nanoTime() + START_WAIT.toNanos();
        while (!machine.monitor().health().isReady() && endNs - System.nanoTime() > 0) {
            waitUntil(System.nanoTime() + START_POLL.toNanos());
        }
        return files;
    }

    private void awaitDue(BackupFiles files) throws IOException, InterruptedException {
        long endNs = dueNs - retryNs > 0 ? dueNs : retryNs;
        DiskBudget budget = machine.settings().diskBudget();
        while (endNs - System.nanoTime() > 0) {
            giveWay(files, volume -> budget.levelOf(volume) != DiskBudget.Level.ENOUGH);
            waitUntil(System.nanoTime() + Math.min(SPACE_POLL.toNanos(), endNs - System.nanoTime()));
        }
    }

    /** Deletes the oldest backups on the data's volume while it lacks space. */
    private void giveWay(BackupFiles files, Predicate<Volume> lacksSpace) throws IOException {
        Path deleted;
        while (lacksSpace.test(FileDisk.volumeOf(machine.settings().directory()))
                && files.isBesideData()
                && (deleted = files.deleteOldest()) != null) {
            warn("deleted " + deleted + " early, because the disk has no room for " + schedule.keep() + " backups");
        }
    }

    private void warn(String text) {
        machine.monitor().warn(EdgeEvent.Type.BACKUP, null, text);
    }

    private void backUp(BackupFiles files) throws IOException {
        long lastBytes = files.lastBytes();
        boolean hasFailed = failure != null; // the data may have grown
        giveWay(
                files,
                volume -> volume.missingBytes(BackupSpace.bytesFor(
                                hasFailed
                                        ? Math.max(
                                                lastBytes,
                                                machine.settings().diskBudget().claimedBytes(volume))
                                        : lastBytes))
                        > 0);
        long startNs = System.nanoTime();
        Instant time = Instant.now();
        Path file = files.add(time, writer);
        lastSuccessSeconds = (double) time.getEpochSecond();
        long intervalNs = schedule.interval().toNanos();
        // After a backup that took longer than the interval, the nodes get time for their AOF rewrites.
        dueNs = Math.max(startNs + intervalNs - System.nanoTime(), intervalNs / 2) + System.nanoTime();
        prune(files);
        machine.monitor().info(EdgeEvent.Type.BACKUP, null, "wrote a backup to " + file);
    }

    private void prune(BackupFiles files) {
        try {
            files.prune(schedule.keep());
            failure = null;
        } catch (IOException | UncheckedIOException e) {
            report("the scheduled backup cannot delete an old file: ", e);
        }
    }

    private void report(String subject, Throwable cause) {
        if (!closed) {
            String text = subject
                    + (cause instanceof IOException io
                            ? schedule.directory() + ": " + ConfigFiles.reason(io)
                            : cause instanceof Error ? cause.toString() : cause.getMessage());
            failure = text;
            warn(text);
        }
    }

    private void waitUntil(long timeNs) throws InterruptedException {
        while (!closed && timeNs - System.nanoTime() > 0) {
            EdgeThread.park(timeNs - System.nanoTime());
        }
        if (closed) {
            throw new InterruptedException();
        }
    }

    /** Cancels a running backup, and ends the thread. */
    @Override
    public void close() {
        closed = true;
        thread.interrupt();
        if (!thread.join(CLOSE_TIMEOUT)) {
            machine.monitor()
                    .warn(EdgeEvent.Type.BACKUP, null, "closes while a backup is blocked in " + schedule.directory());
        }
    }
}
