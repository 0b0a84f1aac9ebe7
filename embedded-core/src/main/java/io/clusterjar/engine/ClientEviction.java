package io.clusterjar.engine;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * {@code maxmemory-clients}: while all clients' buffers together take more, the client that takes most is closed. Clients with {@code NO-EVICT}, replicas and the
 * master are spared (<a href="https://redis.io/docs/latest/develop/reference/clients/#client-eviction">Client eviction</a>).
 */
public final class ClientEviction {
    /** With less nobody could say anything, and so nobody could set it back. */
    private static final long LEAST_BYTES = 128 * 1024;

    private static final int FIRST_BUCKET_BITS = 15;
    private static final int BUCKETS = 19;

    private final Engine engine;
    /** No less than what all clients take: those who left or took less since may still be in it. */
    private long mostBytes = Long.MAX_VALUE;

    ClientEviction(Engine engine) {
        this.engine = engine;
    }

    /** The limit that holds, in bytes, 0 when there is none; a part of {@code maxmemory} when it was said so. */
    public long limitBytes() {
        Settings settings = engine.settings();
        long said = settings.maxClientsMemory;
        long wanted = said >= 0 ? said : settings.maxMemoryBytes / 100 * -said;
        return wanted == 0 ? 0 : Math.max(LEAST_BYTES, wanted);
    }

    private static boolean isCounted(Connection client) {
        return client.kind() == Caller.Kind.CLIENT && !client.closed && !client.session.noEvict();
    }

    /** Closes clients until the others are within the limit. Only those are weighed who can take more than before. */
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

    /** How many clients take how much, as {@code DEBUG CLIENT-EVICTION} shows it. */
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
