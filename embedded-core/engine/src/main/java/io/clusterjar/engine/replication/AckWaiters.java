package io.clusterjar.engine.replication;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.core.BlockedClients;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.protocol.RespWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Clients blocked in {@code WAIT} or {@code WAITAOF} until enough replicas have acknowledged their writes. */
final class AckWaiters {
    enum AckType {
        /** The replica has applied the write: {@code WAIT}. */
        APPLIED,
        /** The replica has fsynced the write to its AOF: {@code WAITAOF}. */
        FSYNCED
    }

    static final String AOF_DISABLED = "ERR WAITAOF cannot be used when numlocal is set but appendonly is disabled.";

    private record Waiter(Connection client, long offset, boolean local, long replicas, AckType type) {}

    private final BlockedClients blockedClients;
    private final Replication replication;
    /** In order of arrival. */
    private final Map<Connection, Waiter> waiting = new LinkedHashMap<>();

    AckWaiters(BlockedClients blockedClients, Replication replication) {
        this.blockedClients = blockedClients;
        this.replication = replication;
    }

    /** Registers a client that waits for {@code replicas} acknowledgements and, if {@code local}, for the local AOF. */
    void add(Connection client, long offset, boolean local, long replicas, AckType type) {
        waiting.put(client, new Waiter(client, offset, local, replicas, type));
    }

    void remove(Connection client) {
        waiting.remove(client);
    }

    /** Writes the reply with the current counts. */
    void writeReply(RespWriter out, long offset, AckType type) {
        if (type == AckType.FSYNCED) {
            out.array(2);
            out.integer(isFsynced(offset) ? 1 : 0);
        }
        out.integer(countAcks(offset, type));
    }

    private boolean isFsynced(long offset) {
        return replication.fsyncedOffset() >= offset;
    }

    boolean isReached(long offset, boolean local, long replicas, AckType type) {
        return countAcks(offset, type) >= replicas && (!local || isFsynced(offset));
    }

    int countAcks(long offset, AckType type) {
        return type == AckType.FSYNCED
                ? replication.replicas().countFsynced(offset)
                : replication.replicas().countAcked(offset);
    }

    /** Unblocks the clients whose condition is now met. */
    void unblockReady() {
        if (waiting.isEmpty()) {
            return;
        }
        boolean aofEnabled = replication.config().flag(ConfigKey.APPENDONLY);
        for (Waiter waiter : List.copyOf(waiting.values())) {
            if (waiter.local() && !aofEnabled) {
                blockedClients.resume(waiter.client(), reply -> reply.error(AOF_DISABLED));
                continue;
            }
            if (isReached(waiter.offset(), waiter.local(), waiter.replicas(), waiter.type())) {
                blockedClients.resume(
                        waiter.client(), reply -> writeReply(reply.out(), waiter.offset(), waiter.type()));
            }
        }
    }
}
