package io.clusterjar.edge;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The health of a machine at one moment. Immutable. Applications do not implement this interface.
 *
 * @since 0.1.0
 */
public interface EdgeHealth {
    /** Returns false if the machine does not recover by itself, so that the process should be restarted. */
    boolean isLive();

    /** Returns true if the machine is live and can serve requests: reads on a replica, and writes too on a master. */
    boolean isReady();

    /**
     * Returns a description of each current problem, the most severe first. A ready machine can have problems too, such
     * as a replica that serves old data. The wording can change, so programs should use {@link #reasonCodes()}.
     */
    List<String> reasons();

    /**
     * Returns the code of each of the {@link #reasons()}, in the same order, such as {@code DISK_FULL}. Reasons with
     * the same remedy have the same code. Codes never change, but later releases can add some. The manual lists them
     * under "Reason codes".
     *
     * @since 0.1.0
     */
    List<String> reasonCodes();

    /**
     * Returns the time since a replica last received data or a ping from its master. With several replicas on this
     * machine, it is the longest such time. An idle master sends a ping every 10 seconds by default.
     *
     * <p>A silent link counts as up until {@code repl-timeout} (60 seconds), but the age grows meanwhile. The file
     * {@code node-1/last-sync} keeps the age across restarts; after a kill it can be a minute too high. If the system
     * clock is behind after a boot, the age is too low, but at least the time since the start.
     *
     * @return empty if the machine has no replica that has synchronized
     */
    Optional<Duration> replicatedDataAge();
}
