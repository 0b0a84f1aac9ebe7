package io.clusterjar.engine.module;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.Keyspace;
import io.clusterjar.engine.util.NodeLog;
import org.jspecify.annotations.Nullable;

/** What a node offers to one module outside commands. It is valid for the life of the node, on the node's thread. */
public interface ModuleContext {
    /** Returns the configuration. {@link ServerConfig#modules()} has the values of the module's parameters. */
    ServerConfig config();

    /** Returns the wall-clock time, which is constant during a command. */
    long nowMs();

    /** Returns the node's monotonic time, for measuring a duration. It is deterministic in a simulation. */
    long monotonicNs();

    /** Returns the timers for periodic or delayed work. A clock advance stops at each of them, so keep them rare. */
    Timers timers();

    /** Returns the module's own random source. */
    RandomSource random();

    Memory memory();

    /** Returns true if {@code maxmemory} is set and the node uses more. */
    boolean isAboveMaxMemory();

    NodeLog log();

    Keyspace keyspace();

    default Database database(int index) {
        return keyspace().db(index);
    }

    /** Returns true if the node has the module with this ID. No module loads another implicitly. */
    default boolean isLoaded(String id) {
        return config().modules().isRequested(id);
    }

    boolean isMaster();

    /** Runs a command as the server, without checks, and propagates it. Call it from a timer, not from a command. */
    void execute(int database, Args command);

    /** Runs an action with the current time, as soon as no script is in progress. A reset discards a waiting action. */
    void runWhenIdle(Runnable action);

    /**
     * Returns true if {@link #postpone} is possible: the caller is a client outside a transaction or script, or the
     * command is a {@link Shards.Step}.
     */
    boolean canPostpone(Call call);

    /**
     * Ends a command that has neither replied nor changed anything. It runs again after {@link #retryPostponed}, or
     * earlier, and its client waits meanwhile.
     */
    CallOutcome postpone(Call call);

    /** Runs the postponed commands again at the end of the event-loop iteration. */
    void retryPostponed();

    /** Returns the port to the other shards, or null outside cluster mode. Call it in {@link ServerModule#start}. */
    @Nullable
    Shards shards();
}
