package io.clusterjar.engine;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * <a href="https://redis.io/docs/latest/develop/reference/clients/#client-eviction">Client eviction</a>: closes the
 * largest clients while all clients together exceed {@code maxmemory-clients}. Replicas, the master and
 * {@code NO-EVICT} clients are exempt.
 */
public final class ClientEviction {
    /** A lower limit would evict every client, so none could raise it again. */
    private static final long LEAST_BYTES = 128 * 1024;

    private static final int FIRST_BUCKET_BITS = 15;
    private static final int BUCKETS = 19;

    private final Engine engine;
    /** An upper bound of the total client memory. It may include clients that have since closed or shrunk. */
    private long mostBytes = Long.MAX_VALUE;

    ClientEviction(Engine engine) {
        this.engine = engine;
    }

    /** Returns the effective limit, or 0 if there is none. A negative setting is a percentage of {@code maxmemory}. */
    public long limitBytes() {
        Settings settings = engine.settings();
        long said = settings.maxClientsMemory;
        long wanted = said >= 0 ? said : settings.maxMemoryBytes / 100 * -said;
        return wanted == 0 ? 0 : Math.max(LEAST_BYTES, wanted);
    }

    private static boolean isCounted(Connection client) {
        return client.kind() == Caller.Kind.CLIENT && !client.closed && !client.session.noEvict();
    }

    /** Closes clients until the total is within the limit. Normally measures only the clients that may have grown. */
    void makeRoom() {
        long limit = limitBytes();
        if (limit == 0) {
            mostBytes = Long.MAX_VALUE;
            return;
        }
        if (mostBytes <= limit) {
            for (Connection client : engine.clients().touched) {
                mostBytes -= client.weighedBytes;
                mostBytes += weigh(client);
            }
        }
        if (mostBytes > limit) {
            closeLargest(limit);
        }
    }

    private long weigh(Connection client) {
        client.weighedBytes = isCounted(client) ? ClientMemory.total(client, engine.nowMs()) : 0;
        return client.weighedBytes;
    }

    private void closeLargest(long limit) {
        mostBytes = 0;
        for (Connection client : engine.connections()) {
            mostBytes += weigh(client);
        }
        if (mostBytes <= limit) {
            return;
        }
        List<Connection> largestFirst = new ArrayList<>(engine.connections());
        largestFirst.sort(Comparator.comparingLong((Connection client) -> client.weighedBytes)
                .reversed());
        for (Connection client : largestFirst) {
            if (mostBytes <= limit || client.weighedBytes == 0) {
                return;
            }
            mostBytes -= client.weighedBytes;
            engine.stats.evictedClients++;
            client.kill();
        }
    }

    /** Returns the reply to {@code DEBUG CLIENT-EVICTION}. */
    public String buckets() {
        long[] bytes = new long[BUCKETS];
        int[] clients = new int[BUCKETS];
        for (Connection client : engine.connections()) {
            if (isCounted(client)) {
                long own = ClientMemory.total(client, engine.nowMs());
                int bits = Long.SIZE - Long.numberOfLeadingZeros(own) - FIRST_BUCKET_BITS;
                int bucket = Math.max(0, Math.min(BUCKETS - 1, bits));
                bytes[bucket] += own;
                clients[bucket]++;
            }
        }
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < BUCKETS; i++) {
            long from = i == 0 ? 0 : 1L << i - 1 + FIRST_BUCKET_BITS;
            String to = i == BUCKETS - 1 ? "+            : " : " - %10s: ".formatted((1L << i + FIRST_BUCKET_BITS) - 1);
            text.append("bucket %10s".formatted(from)).append(to);
            text.append("tot-mem: %10s, clients: %s".formatted(bytes[i], clients[i]))
                    .append('\n');
        }
        return text.toString();
    }
}
