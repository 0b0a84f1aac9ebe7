package io.clusterjar.replication;

import io.clusterjar.command.CommandError;
import io.clusterjar.command.Words;
import io.clusterjar.engine.EngineCall;
import io.clusterjar.engine.Pauses;
import io.clusterjar.net.Address;
import io.clusterjar.protocol.Args;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The <a href="https://redis.io/docs/latest/commands/failover/">FAILOVER</a> command, which swaps a master with one of
 * its replicas. Writes are paused until the replica catches up. The master then demotes itself and sends {@code PSYNC
 * ... FAILOVER}, which promotes the target. An unreachable target is retried until {@code FAILOVER ABORT}.
 */
final class Failover {
    /** The interval between timeout checks, and between attempts to reach the target. */
    static final long PERIOD_MS = 100;

    enum State {
        NONE("no-failover"),
        /** Waiting for a replica to catch up. */
        WAITS("waiting-for-sync"),
        /** This node has demoted itself and is asking the target to take over. */
        RUNS("failover-in-progress");

        private final String label;

        State(String label) {
            this.label = label;
        }

        /** Returns the name used in {@code INFO}. */
        String label() {
            return label;
        }
    }

    private final Replication replication;
    private State state = State.NONE;
    private @Nullable Address target;
    private boolean forced;
    private long endMs; // 0 for no timeout

    Failover(Replication replication) {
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
    void order(EngineCall call) {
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
        for (int word = 1; word < args.count(); word++) {
            if (args.is(word, "timeout") && word + 1 < args.count() && timeoutMs == 0) {
                timeoutMs = Words.integer(args, ++word);
                if (timeoutMs <= 0) {
                    throw new CommandError("ERR FAILOVER timeout must be greater than 0");
                }
            } else if (args.is(word, "to") && word + 2 < args.count() && host == null) {
                host = args.text(word + 1);
                port = Words.integer(args, word + 2);
                word += 2;
            } else if (args.is(word, "force")) {
                force = true;
            } else {
                throw CommandError.syntax();
            }
        }
        if (host != null && port >= 0 && port <= Address.MAX_PORT) {
            Address meant = call.connection().meant(new Address(host, (int) port));
            host = meant.host();
            port = meant.port();
        }
        begin(host, port, force, timeoutMs);
    }

    private void begin(@Nullable String host, long port, boolean force, long timeoutMs) {
        if (state != State.NONE) {
            throw new CommandError("ERR FAILOVER already in progress.");
        }
        if (replication.isReplica()) {
            throw new CommandError("ERR FAILOVER is not valid when server is a replica.");
        }
        List<ReplicaLink> replicas = replication.replicas().synchronising();
        if (replicas.isEmpty()) {
            throw new CommandError("ERR FAILOVER requires connected replicas.");
        }
        if (force && (timeoutMs == 0 || host == null)) {
            throw new CommandError("ERR FAILOVER with force option requires both a timeout and target HOST and IP.");
        }
        Address to = null;
        if (host != null) {
            ReplicaLink replica = find(host, port);
            to = replica == null ? null : replica.place();
            if (replica == null || to == null) {
                throw new CommandError("ERR FAILOVER target HOST and PORT is not a replica.");
            }
            if (!replica.isOnline()) {
                throw new CommandError("ERR FAILOVER target replica is not online.");
            }
        }
        target = to;
        log("FAILOVER requested to " + targetName() + ".");
        forced = force;
        endMs = timeoutMs == 0 ? 0 : replication.nowMs() + timeoutMs;
        state = State.WAITS;
        replication.engine().pauses().begin(Pauses.Purpose.FAILOVER, Long.MAX_VALUE, Pauses.Mode.WRITE);
        replication.askForAcks();
        watch();
    }

    /** Polls faster than the one-second replication cron, because clients are paused. */
    private void watch() {
        replication.engine().timers().after(PERIOD_MS, () -> {
            check();
            if (state == State.WAITS) {
                watch();
            }
        });
    }

    private @Nullable ReplicaLink find(String host, long port) {
        for (ReplicaLink link : replication.replicas().synchronising()) {
            if (link.ip().equals(host) && link.port() == port) {
                return link;
            }
        }
        return null;
    }

    /** Demotes this node if a replica has caught up, and handles the timeout. */
    void check() {
        if (state != State.WAITS) {
            return;
        }
        Address ready = caughtUp();
        if (ready == null && endMs > 0 && replication.nowMs() >= endMs) {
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
            state = State.RUNS;
            replication.replicateFrom(ready);
        }
    }

    private @Nullable Address caughtUp() {
        for (ReplicaLink link : replication.replicas().synchronising()) {
            Address address = link.place();
            boolean wanted = address != null && (target == null || target.equals(address));
            if (wanted && link.isOnline() && link.ackOffset() == replication.offset()) {
                return address;
            }
        }
        return null;
    }

    /** Ends the failover after the target has taken over. */
    void succeeded() {
        if (state == State.RUNS) {
            end();
        }
    }

    /** Aborts the failover, and restores the master role if necessary. */
    void abort(String why) {
        if (state == State.NONE) {
            return;
        }
        log("FAILOVER to " + targetName() + " aborted: " + why);
        boolean ran = state == State.RUNS;
        end();
        if (ran) {
            replication.becomeMaster();
        }
    }

    private String targetName() {
        return target == null ? "any replica" : target.toString();
    }

    private void log(String text) {
        replication.engine().log().notice(text);
    }

    private void end() {
        state = State.NONE;
        target = null;
        replication.engine().pauses().end(Pauses.Purpose.FAILOVER);
    }
}
