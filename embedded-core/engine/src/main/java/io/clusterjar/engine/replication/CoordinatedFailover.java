package io.clusterjar.engine.replication;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.NumericArgs;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.core.ExecutionState;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.core.Pauses;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.protocol.Args;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The <a href="https://redis.io/docs/latest/commands/failover/">FAILOVER</a> command, which swaps a master with one of
 * its replicas. Writes are paused until the replica catches up. The master then demotes itself and sends {@code PSYNC
 * ... FAILOVER}, which promotes the target. An unreachable target is retried until {@code FAILOVER ABORT}.
 */
final class CoordinatedFailover {
    /** The interval between timeout checks, and between attempts to reach the target. */
    static final long PERIOD_MS = 100;

    enum State {
        NONE("no-failover"),
        /** Waiting for a replica to catch up. */
        WAITING_FOR_SYNC("waiting-for-sync"),
        /** This node has demoted itself and is asking the target to take over. */
        IN_PROGRESS("failover-in-progress");

        private final String label;

        State(String label) {
            this.label = label;
        }

        /** Returns the name used in {@code INFO}. */
        String label() {
            return label;
        }
    }

    private final NodeEnvironment env;
    private final ExecutionState execution;
    private final Replication replication;
    private State state = State.NONE;
    private @Nullable Address target;
    private boolean forced;
    private long deadlineMs; // 0 for no timeout

    CoordinatedFailover(NodeEnvironment env, ExecutionState execution, Replication replication) {
        this.env = env;
        this.execution = execution;
        this.replication = replication;
    }

    State state() {
        return state;
    }

    /**
     * Parses and executes the command.
     *
     * @throws CommandError if the arguments or the node's state do not allow it
     */
    void execute(EngineCall call) {
        Args args = call.args();
        if (args.count() == 2 && args.is(1, "abort")) {
            if (state == State.NONE) {
                throw new CommandError("ERR No failover in progress.");
            }
            abort("Failover manually aborted");
            return;
        }
        String host = null;
        long port = 0;
        boolean force = false;
        long timeoutMs = 0;
        for (int index = 1; index < args.count(); index++) {
            if (args.is(index, "timeout") && index + 1 < args.count() && timeoutMs == 0) {
                timeoutMs = NumericArgs.parseLong(args, ++index);
                if (timeoutMs <= 0) {
                    throw new CommandError("ERR FAILOVER timeout must be greater than 0");
                }
            } else if (args.is(index, "to") && index + 2 < args.count() && host == null) {
                host = args.text(index + 1);
                port = NumericArgs.parseLong(args, index + 2);
                index += 2;
            } else if (args.is(index, "force")) {
                force = true;
            } else {
                throw CommandError.syntax();
            }
        }
        if (host != null && port >= 0 && port <= Address.MAX_PORT) {
            Address resolved = call.connection().untranslate(new Address(host, (int) port));
            host = resolved.host();
            port = resolved.port();
        }
        start(host, port, force, timeoutMs);
    }

    private void start(@Nullable String host, long port, boolean force, long timeoutMs) {
        if (state != State.NONE) {
            throw new CommandError("ERR FAILOVER already in progress.");
        }
        if (replication.isReplica()) {
            throw new CommandError("ERR FAILOVER is not valid when server is a replica.");
        }
        List<ReplicaLink> replicas = replication.replicas().attached();
        if (replicas.isEmpty()) {
            throw new CommandError("ERR FAILOVER requires connected replicas.");
        }
        if (force && (timeoutMs == 0 || host == null)) {
            throw new CommandError("ERR FAILOVER with force option requires both a timeout and target HOST and IP.");
        }
        Address to = null;
        if (host != null) {
            ReplicaLink replica = find(host, port);
            to = replica == null ? null : replica.listeningAddress();
            if (replica == null || to == null) {
                throw new CommandError("ERR FAILOVER target HOST and PORT is not a replica.");
            }
            if (!replication.replicas().isReportedOnline(replica)) {
                throw new CommandError("ERR FAILOVER target replica is not online.");
            }
        }
        target = to;
        log("FAILOVER requested to " + targetName() + ".");
        forced = force;
        deadlineMs = timeoutMs == 0 ? 0 : replication.nowMs() + timeoutMs;
        state = State.WAITING_FOR_SYNC;
        execution.pauses().begin(Pauses.Purpose.FAILOVER, Long.MAX_VALUE, Pauses.Mode.WRITE);
        replication.sendGetAck();
        scheduleCheck();
    }

    /** Polls faster than the one-second replication cron, because clients are paused. */
    private void scheduleCheck() {
        env.timers().after(PERIOD_MS, () -> {
            check();
            if (state == State.WAITING_FOR_SYNC) {
                scheduleCheck();
            }
        });
    }

    private @Nullable ReplicaLink find(String host, long port) {
        for (ReplicaLink link : replication.replicas().attached()) {
            if (link.ip().equals(host) && link.port() == port) {
                return link;
            }
        }
        return null;
    }

    /** Demotes this node if a replica has caught up, and handles the timeout. */
    void check() {
        if (state != State.WAITING_FOR_SYNC) {
            return;
        }
        Address ready = findSyncedReplica();
        if (ready == null && deadlineMs > 0 && replication.nowMs() >= deadlineMs) {
            if (!forced) {
                abort("Replica never caught up before timeout");
                return;
            }
            log("FAILOVER to " + target + " time out exceeded, failing over.");
            ready = target;
        } else if (ready != null) {
            log("Failover target " + ready + " is synced, failing over.");
        }
        if (ready != null) {
            target = ready;
            state = State.IN_PROGRESS;
            replication.replicateFrom(ready);
        }
    }

    private @Nullable Address findSyncedReplica() {
        for (ReplicaLink link : replication.replicas().attached()) {
            Address address = link.listeningAddress();
            boolean eligible = address != null && (target == null || target.equals(address));
            if (eligible && link.isOnline() && link.ackOffset() == replication.offset()) {
                return address;
            }
        }
        return null;
    }

    /** Ends the failover after the target has taken over. */
    void onSuccess() {
        if (state == State.IN_PROGRESS) {
            end();
        }
    }

    /** Aborts the failover, and restores the master role if necessary. */
    void abort(String reason) {
        if (state == State.NONE) {
            return;
        }
        log("FAILOVER to " + targetName() + " aborted: " + reason);
        boolean demoted = state == State.IN_PROGRESS;
        end();
        if (demoted) {
            replication.becomeMaster();
        }
    }

    private String targetName() {
        return target == null ? "any replica" : target.toString();
    }

    private void log(String text) {
        env.log().notice(text);
    }

    private void end() {
        state = State.NONE;
        target = null;
        execution.pauses().end(Pauses.Purpose.FAILOVER);
    }

    void onClockShifted(long deltaMs) {
        deadlineMs += deadlineMs == 0 ? 0 : deltaMs;
    }
}
