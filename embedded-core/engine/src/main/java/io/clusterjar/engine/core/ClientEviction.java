package io.clusterjar.engine.core;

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
    private static final long MIN_LIMIT_BYTES = 128 * 1024;

    private static final int FIRST_BUCKET_BITS = 15;
    private static final int BUCKETS = 19;

    private final NodeEnvironment env;
    private final Connections connections;
    private final Clients nodeClients;
    /** An upper bound of the total client memory. It may include clients that have since closed or shrunk. */
    private long upperBoundBytes = Long.MAX_VALUE;

    ClientEviction(NodeEnvironment env, Connections connections, Clients nodeClients) {
        this.env = env;
        this.connections = connections;
        this.nodeClients = nodeClients;
    }

    /** Returns the effective limit, or 0 if there is none. A negative setting is a percentage of {@code maxmemory}. */
    public long limitBytes() {
        Settings settings = env.settings();
        long configured = settings.maxClientsMemory;
        long limit = configured >= 0 ? configured : settings.maxMemoryBytes / 100 * -configured;
        return limit == 0 ? 0 : Math.max(MIN_LIMIT_BYTES, limit);
    }

    private static boolean isEvictable(Connection client) {
        return client.kind() == Caller.Kind.CLIENT && !client.closed && !client.session.noEvict();
    }

    /** Closes clients until the total is within the limit. Normally measures only the clients that may have grown. */
    void evictIfNeeded() {
        long limit = limitBytes();
        if (limit == 0) {
            upperBoundBytes = Long.MAX_VALUE;
            return;
        }
        if (upperBoundBytes <= limit) {
            for (Connection client : nodeClients.pending) {
                upperBoundBytes -= client.measuredBytes;
                upperBoundBytes += measure(client);
            }
        }
        if (upperBoundBytes > limit) {
            closeLargest(limit);
        }
    }

    private long measure(Connection client) {
        client.measuredBytes = isEvictable(client) ? ClientMemory.total(client, env.steadyMs()) : 0;
        return client.measuredBytes;
    }

    private void closeLargest(long limit) {
        upperBoundBytes = 0;
        for (Connection client : connections.all()) {
            upperBoundBytes += measure(client);
        }
        if (upperBoundBytes <= limit) {
            return;
        }
        List<Connection> largestFirst = new ArrayList<>(connections.all());
        largestFirst.sort(Comparator.comparingLong((Connection client) -> client.measuredBytes)
                .reversed());
        for (Connection client : largestFirst) {
            if (upperBoundBytes <= limit || client.measuredBytes == 0) {
                return;
            }
            upperBoundBytes -= client.measuredBytes;
            env.stats().evictedClients++;
            client.kill();
        }
    }

    /** Returns the reply to {@code DEBUG CLIENT-EVICTION}. */
    public String buckets() {
        long[] bytes = new long[BUCKETS];
        int[] clients = new int[BUCKETS];
        for (Connection client : connections.all()) {
            if (isEvictable(client)) {
                long size = ClientMemory.total(client, env.steadyMs());
                int bits = Long.SIZE - Long.numberOfLeadingZeros(size) - FIRST_BUCKET_BITS;
                int bucket = Math.clamp(bits, 0, BUCKETS - 1);
                bytes[bucket] += size;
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
