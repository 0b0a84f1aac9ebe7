package io.clusterjar.engine.core;

import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.port.time.Clock;
import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.util.NodeLog;

/**
 * The configuration, ports, log and statistics of one node. It refers to no other component, so every component can
 * depend on it. Confined to the node's thread.
 */
public final class NodeEnvironment {
    private final Clock clock;
    private final Clock steadyClock;
    private final Timers timers;
    private final RandomSource random;
    private final Memory memory;
    private final NodeLog log;
    private final ServerConfig config;
    private final Settings settings;
    private final ServerMode mode;
    private final CoreOptions options;
    private final NodeTime time;
    private final Stats stats = new Stats();

    NodeEnvironment(Ports ports, ServerConfig config, Settings settings, ServerMode mode, CoreOptions options) {
        this.options = options;
        clock = ports.clock();
        steadyClock = options.steadyTimeouts() ? clock.steady() : clock;
        timers = ports.timers();
        random = ports.random();
        memory = ports.memory();
        log = ports.log();
        this.config = config;
        this.settings = settings;
        this.mode = mode;
        time = new NodeTime(clock);
    }

    /** The engine's interfaces to its host. */
    public record Ports(Clock clock, Timers timers, RandomSource random, Memory memory, NodeLog log) {}

    public Clock clock() {
        return clock;
    }

    /**
     * Returns the clock for failure detection, elections, and the timeouts of replication and clients. As in Redis, it
     * is the wall clock, except on an edge node, where it {@linkplain Clock#steady never steps}. Key expiry must not
     * use it.
     */
    public Clock steadyClock() {
        return steadyClock;
    }

    public Timers timers() {
        return timers;
    }

    public RandomSource random() {
        return random;
    }

    public Memory memory() {
        return memory;
    }

    public NodeLog log() {
        return log;
    }

    public ServerConfig config() {
        return config;
    }

    Settings settings() {
        return settings;
    }

    /** Makes the node disconnect a client after a write that it rejects as a replica, as some managed services do. */
    public void closeOnReplicaWrite() {
        settings.closesOnReplicaWrite = true;
    }

    public ServerMode mode() {
        return mode;
    }

    NodeTime time() {
        return time;
    }

    public Stats stats() {
        return stats;
    }

    public boolean clusterEnabled() {
        return settings.clusterEnabled;
    }

    /** Returns the cached wall time, which is refreshed for each batch of requests and each cron run. */
    public long nowMs() {
        return time.nowMs();
    }

    /** Returns the time of the {@link #steadyClock}. If that is the wall clock, it equals {@link #nowMs}. */
    public long steadyMs() {
        return steadyClock == clock ? time.nowMs() : steadyClock.nowMs();
    }

    public long monotonicMs() {
        return time.monotonicMs();
    }

    public CoreOptions options() {
        return options;
    }

    /** Returns the text of an error reply. Redis' own for a lack of memory would blame a limit that is not set. */
    public String explain(String error) {
        return options.namesHeap() && settings.maxMemoryBytes == 0
                ? error.replace(
                        "used memory > 'maxmemory'.", "the Java heap is full. Raise -Xmx, or use smaller values.")
                : error;
    }
}
