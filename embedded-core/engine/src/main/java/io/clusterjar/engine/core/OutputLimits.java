package io.clusterjar.engine.core;

import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.port.time.Skippable;
import java.util.List;

/**
 * Enforcement of {@code client-output-buffer-limit}. Regardless of the limits, a client is also closed if the heap
 * cannot hold its pending output.
 */
final class OutputLimits {
    /** Redis' static reply buffer, which does not count towards the limits. */
    private static final int UNCOUNTED_BYTES = 16 * 1024;

    /** The limit for unauthenticated clients, which must not be able to fill the memory. */
    private static final int UNAUTHENTICATED_LIMIT_BYTES = 1024;

    /** How many bytes of requests Redis reads from a client before it sends replies. */
    static final int REQUEST_BATCH_BYTES = 16 * 1024;

    private static final String HEAP_LIMIT = "its share of the free heap. Raise -Xmx on this machine";

    private final NodeEnvironment env;
    private final Settings settings;
    private final NodeTime time;
    private final Stats stats;
    private final Memory memory;

    OutputLimits(NodeEnvironment env) {
        this.env = env;
        memory = env.memory();
        settings = env.settings();
        time = env.time();
        stats = env.stats();
    }

    /** Returns the index of the hard limit of the client's class. The soft limit and its seconds follow it. */
    private static int limitsIndex(Connection client) {
        return client.kind() == Caller.Kind.REPLICA ? 3 : client.subscriptions() > 0 ? 6 : 0;
    }

    /**
     * Closes the client if its output exceeds the hard limit before it is sent. Only the output of the current batch of
     * requests counts: a node reads more requests at once than Redis, which would have sent the earlier replies by now.
     *
     * @return true if the client was closed
     */
    boolean closeIfBatchTooLarge(Connection client) {
        if (client.out.length() - client.batchStartBytes <= UNCOUNTED_BYTES
                || client.kind() != Caller.Kind.CLIENT
                || client.closed) {
            return false;
        }
        long hard = settings.outputLimits[limitsIndex(client)];
        boolean exceeded = hard > 0 && client.outputBytes() - client.batchStartBytes - UNCOUNTED_BYTES > hard;
        if (exceeded) {
            close(client, client.outputBytes(), describeLimit("hard", hard));
        }
        return exceeded;
    }

    /** Ends a batch of requests, which may have produced output for any of {@code clients}. */
    void endBatch(List<Connection> clients) {
        for (int i = 0; i < clients.size(); i++) { // closing a client may add others
            Connection client = clients.get(i);
            closeIfBatchTooLarge(client);
            client.batchStartBytes = client.out.length();
        }
    }

    void check(Connection client, long queuedBytes) {
        int index = limitsIndex(client);
        long[] limits = settings.outputLimits;
        long hard = limits[index];
        if (client.kind() == Caller.Kind.REPLICA && hard > 0) {
            hard = Math.max(hard, settings.backlogBytes); // the backlog is retained anyway
        }
        long soft = limits[index + 1];
        long softMs = limits[index + 2] * 1000;
        long countedBytes =
                client.kind() == Caller.Kind.REPLICA ? queuedBytes : Math.max(0, queuedBytes - UNCOUNTED_BYTES);
        if (hard > 0 && countedBytes > hard) {
            close(client, queuedBytes, describeLimit("hard", hard));
        } else if (countedBytes > UNAUTHENTICATED_LIMIT_BYTES && client.requiresAuth()) {
            close(client, queuedBytes, "the limit for unauthenticated clients");
        } else if (!canBuffer(client, queuedBytes)) {
            close(client, queuedBytes, HEAP_LIMIT);
        } else if (soft == 0 || countedBytes <= soft) {
            client.softLimitSinceMs = -1;
        } else if (client.softLimitSinceMs < 0) {
            client.softLimitSinceMs = time.monotonicMs();
        } else if (time.monotonicMs() - client.softLimitSinceMs > softMs) {
            close(client, queuedBytes, describeLimit("soft", soft));
        }
    }

    /** Returns the time until the soft limit closes the client, as defined by {@link Skippable#idleForMs}. */
    static long softLimitLeftMs(Connection client, Settings settings, long monotonicMs) {
        Stream stream = client.stream();
        if (client.softLimitSinceMs < 0 || stream == null || stream.queuedBytes() == 0) {
            return Skippable.NO_DEADLINE;
        }
        return settings.outputLimits[limitsIndex(client) + 2] * 1000 - (monotonicMs - client.softLimitSinceMs);
    }

    /**
     * Returns true if the heap can hold the client's unread output. A single reply that could be allocated always
     * passes.
     */
    private boolean canBuffer(Connection client, long queuedBytes) {
        long neededBytes = client.kind() == Caller.Kind.REPLICA ? queuedBytes : queuedBytes / 2;
        return queuedBytes <= Memory.SMALL_BYTES || memory.canAllocate(neededBytes);
    }

    /** Returns true if there is enough memory to send the bytes. TLS needs a second, encrypted copy. */
    boolean canSend(Connection client, int lengthBytes) {
        return !client.usesTls() || memory.canAllocate(lengthBytes);
    }

    private static String describeLimit(String kind, long limitBytes) {
        return "the " + kind + " limit of " + limitBytes + " bytes. Raise client-output-buffer-limit";
    }

    /** Closes a client whose output does not fit into the heap. */
    void close(Connection client) {
        close(client, client.outputBytes(), HEAP_LIMIT);
    }

    private void close(Connection client, long pendingBytes, String limit) {
        String receiver = client.kind() == Caller.Kind.REPLICA ? "replica" : "client";
        env.log()
                .fault("Client " + client.describe()
                        + " scheduled to be closed ASAP for overcoming of output buffer limits. The output for this "
                        + receiver + " (" + pendingBytes + " bytes so far) exceeds " + limit);
        stats.outputLimitDisconnections++;
        client.kill();
    }
}
