package io.clusterjar.replication;

import io.clusterjar.config.ConfigKey;
import io.clusterjar.engine.Connection;
import io.clusterjar.protocol.RespWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Clients blocked in {@code WAIT} or {@code WAITAOF} until enough replicas have acknowledged their writes. */
final class AckWaiters {
    enum What {
        /** The replica has applied the write: {@code WAIT}. */
        APPLIED,
        /** The replica has fsynced the write to its AOF: {@code WAITAOF}. */
        LOGGED
    }

    static final String NO_LOG = "ERR WAITAOF cannot be used when numlocal is set but appendonly is disabled.";

    private record Waiter(Connection client, long offset, boolean here, long replicas, What what) {}

    private final Replication replication;
    /** In order of arrival. */
    private final Map<Connection, Waiter> waiting = new LinkedHashMap<>();

    AckWaiters(Replication replication) {
        this.replication = replication;
    }

    /** Registers a client that waits for {@code replicas} acknowledgements and, if {@code local}, for the local AOF. */
    void add(Connection client, long offset, boolean here, long replicas, What what) {
        waiting.put(client, new Waiter(client, offset, here, replicas, what));
    }

    void remove(Connection client) {
        waiting.remove(client);
    }

    /** Writes the reply with the current counts. */
    void answer(RespWriter out, long offset, What what) {
        if (what == What.LOGGED) {
            out.array(2);
            out.integer(isLogged(offset) ? 1 : 0);
        }
        out.integer(acknowledged(offset, what));
    }

    private boolean isLogged(long offset) {
        return replication.loggedOffset() >= offset;
    }

    boolean isReached(long offset, boolean here, long replicas, What what) {
        return acknowledged(offset, what) >= replicas && (!here || isLogged(offset));
    }

    int acknowledged(long offset, What what) {
        return what == What.LOGGED
                ? replication.replicas().logged(offset)
                : replication.replicas().acknowledged(offset);
    }

    /** Unblocks the clients whose condition is now met. */
    void check() {
        if (waiting.isEmpty()) {
            return;
        }
        boolean logs = replication.config().flag(ConfigKey.APPENDONLY);
        for (Waiter waiter : List.copyOf(waiting.values())) {
            if (waiter.here() && !logs) {
                replication.engine().waiters().resume(waiter.client(), reply -> reply.error(NO_LOG));
                continue;
            }
            if (isReached(waiter.offset(), waiter.here(), waiter.replicas(), waiter.what())) {
                replication
                        .engine()
                        .waiters()
                        .resume(waiter.client(), reply -> answer(reply.out(), waiter.offset(), waiter.what()));
            }
        }
    }
}
