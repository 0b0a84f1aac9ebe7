package io.clusterjar.edge.internal.monitor;

import io.clusterjar.engine.node.NodeVitals;
import io.clusterjar.engine.node.WriteObstacles;
import io.clusterjar.engine.port.disk.DiskBudget;
import io.clusterjar.engine.site.backup.ReservedKeys;
import io.clusterjar.engine.site.backup.RestoreNote;
import io.clusterjar.internal.deployment.OperationalState;
import java.util.ArrayList;
import java.util.List;

/** Derives health problems from the {@link WriteObstacles} of a node. A text is constant while its problem lasts. */
final class ObstacleProblems {
    /** A shorter pause is a normal part of a failover or a migration, and only delays the writes. */
    static final long LONG_PAUSE_MS = 1000;

    /** The time after which a pause or an fsync counts as an outage, as a blocked event loop does. */
    static final long STALL_MS = NodeWatcher.NOT_READY_AFTER.toMillis();

    private ObstacleProblems() {}

    /** Returns the problems, without the name of the node. */
    static List<Problem> of(OperationalState state) {
        NodeVitals vitals = state.vitals();
        return vitals == null ? List.of() : of(vitals.obstacles(), state.isMaster(), state.clustered());
    }

    static List<Problem> of(WriteObstacles obstacles, boolean master, boolean clustered) {
        List<Problem> problems = new ArrayList<>();
        if (obstacles.heapFull()) {
            problems.add(problem(
                    master,
                    ReasonCode.MEMORY_FULL,
                    "the Java heap has no room for more data. Delete keys, or raise -Xmx"));
        }
        if (obstacles.maxMemoryReached()) {
            problems.add(problem(
                    master, ReasonCode.MEMORY_FULL, "has reached maxmemory, and maxmemory-policy allows no eviction"));
        }
        if (obstacles.maxClientsReached()) {
            problems.add(
                    problem(false, ReasonCode.CONNECTION_LIMIT, "has reached maxclients, and rejects new connections"));
        }
        WriteObstacles.Pause pause = obstacles.pause();
        if (pause != null && pause.elapsedMs() >= LONG_PAUSE_MS) {
            boolean affectsClients = master || (pause.blocksReads() && !clustered);
            problems.add(problem(
                    affectsClients && pause.elapsedMs() >= STALL_MS,
                    ReasonCode.BLOCKED,
                    (pause.blocksReads() ? "all commands" : "writes") + " are paused by " + pause.cause()));
        }
        if (obstacles.fsyncMs() >= STALL_MS) {
            problems.add(problem(
                    master && obstacles.repliesAwaitFsync(),
                    ReasonCode.DISK_FAILING,
                    "an fsync of the AOF has been running for more than " + STALL_MS / 1000 + "s"));
        }
        if (obstacles.disk() != DiskBudget.Level.ENOUGH) {
            problems.add(problem(
                    master && obstacles.isDiskFull(), ReasonCode.DISK_FULL, describe(obstacles.disk(), master)));
        }
        if (obstacles.replicasFull()) {
            problems.add(problem(
                    master,
                    ReasonCode.DISK_FULL,
                    "refuses writes that add data, because the disks of too many replicas are nearly full"));
        }
        RestoreNote restore = obstacles.unfinishedRestore();
        if (restore != null) {
            problems.add(problem(
                    master,
                    ReasonCode.RESTORE_UNFINISHED,
                    "a restore has not finished, so the data may be incomplete. If none is running, " + restore.remedy()
                            + ". To keep the data, delete the key " + ReservedKeys.UNFINISHED_RESTORE
                            + restore.describeInterim()));
        }
        if (obstacles.strandedEvents()) {
            problems.add(problem(
                    false,
                    ReasonCode.MISCONFIGURED,
                    "has queued events, but this machine has no outbox to deliver them"));
        }
        for (String unsafe : obstacles.unsafeSettings()) {
            problems.add(problem(false, ReasonCode.MISCONFIGURED, unsafe));
        }
        if (obstacles.evictedKeys()) {
            problems.add(
                    problem(false, ReasonCode.KEYS_EVICTED, "has evicted keys, which can include confirmed writes"));
        }
        return problems;
    }

    private static String describe(DiskBudget.Level level, boolean master) {
        return "the disk is nearly full, apart from the space for a rewrite of the AOF. "
                + switch (level) {
                    case ENOUGH, LOW -> "New events and data will soon be refused";
                    case NO_EVENTS -> "New events are refused";
                    case NO_GROWTH, EXHAUSTED ->
                        master
                                ? "New events, and writes that add data, are refused"
                                : "The replica cannot take more data";
                };
    }

    private static Problem problem(boolean isOutage, ReasonCode code, String text) {
        return new Problem(isOutage ? Impact.NOT_READY : Impact.DEGRADED, code, text);
    }
}
