package io.clusterjar.chronicle.internal;

import io.clusterjar.ChronicleStorage;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.LocalClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A workload of numbered transactions, in which a lost, duplicated or partial transaction is detectable. As a program,
 * it prints its phases and the number of each acknowledged transaction.
 *
 * <p>Half of the strings are off-heap, some in several chunks. Strings are overwritten or deleted, and some expire in
 * 2096.
 */
final class DurabilityWorkload {
    /** Printed before the program opens the store and before a checkpoint, respectively. */
    static final String OPENS = "opens";

    static final String CHECKPOINT = "checkpoint";

    private static final int KEYS = 200;
    private static final int LISTS = 5;
    private static final int FIELDS = 40;
    /** The number of consecutive entries that share a set. */
    private static final int PAGE = 250;
    /** Members kept per set: above the listpack limit, so that the set is a hash table with deletions. */
    private static final int MEMBERS = 150;

    private static final long FAR_MS = 4_000_000_000_000L;
    /** Over a quarter of the AOF and over 1 MB, which makes a checkpoint due. */
    private static final int ENTRIES_PER_CHECKPOINT = 160;

    private DurabilityWorkload() {}

    static EmbeddedRedisBuilder node(Path directory) {
        return EmbeddedRedis.builder()
                .storage(ChronicleStorage.at(directory)
                        .expecting(1000, 1000)
                        .onHeap(1 << 20)
                        .checkpointEvery(1 << 20))
                .config("appendfsync", "always")
                .config("auto-aof-rewrite-min-size", "4mb");
    }

    /** Continues the workload in directory {@code args[0]} until killed, if its digest equals {@code args[1]}. */
    public static void main(String[] args) {
        System.out.println(OPENS);
        try (EmbeddedRedis redis = node(Path.of(args[0])).start();
                LocalClient client = redis.client()) {
            long last = last(client);
            if (!digest(client).equals(args[1])) {
                System.err.println(
                        "opened with " + last + " entries, other than it ended: " + findInconsistency(client, last));
                return;
            }
            for (long number = last + 1; ; number++) {
                write(client, number);
                System.out.println(number);
                if ((number - last) % ENTRIES_PER_CHECKPOINT == 0) {
                    System.out.println(CHECKPOINT);
                    redis.clock().advance(Duration.ofSeconds(2));
                }
            }
        }
    }

    static String digest(LocalClient client) {
        return String.valueOf(client.execute("DEBUG", "DIGEST"));
    }

    /** Returns the number of the last entry. */
    static long last(LocalClient client) {
        String last = client.get("last");
        return last == null ? 0 : Long.parseLong(last);
    }

    private static String text(long number) {
        return (number + " ").repeat(number % 50 == 0 ? 10_000 : (int) (number * 31 % 3000) + 1);
    }

    private static boolean expires(long number) {
        return number % 3 == 0;
    }

    static void write(LocalClient client, long number) {
        String list = "list" + number % LISTS;
        client.execute("MULTI");
        client.execute("INCR", "last");
        if (expires(number)) {
            client.execute("SET", "key" + number % KEYS, text(number), "PXAT", Long.toString(FAR_MS + number));
        } else {
            client.execute("SET", "key" + number % KEYS, text(number));
        }
        client.execute("RPUSH", list, Long.toString(number));
        client.execute("HINCRBY", "hash" + number % LISTS, "field" + number % FIELDS, "1");
        client.execute("APPEND", "text" + number % LISTS, Long.toString(number % 10));
        client.execute("SADD", "page" + number / PAGE, "entry" + number);
        if (number % 2 == 0) {
            client.execute("DEL", "key" + (number + 1) % KEYS);
        } else {
            long old = number - MEMBERS;
            client.execute("SREM", "page" + number / PAGE, "entry" + old, "entry" + (old - 1));
        }
        client.execute("EXEC");
    }

    /** Returns the first inconsistency in the data after {@code last} entries, or null. */
    static @Nullable String findInconsistency(LocalClient client, long last) {
        for (long number = Math.max(1, last - KEYS + 1); number <= last; number++) {
            String key = "key" + number % KEYS;
            boolean removed = last % 2 == 0 && number == last - KEYS + 1;
            if (!Objects.equals(client.get(key), removed ? null : text(number))) {
                return key + " is not that of " + number;
            }
            Object expiry = client.execute("PEXPIRETIME", key);
            if (!removed && !expiry.equals(expires(number) ? FAR_MS + number : -1L)) {
                return key + " expires at " + expiry;
            }
        }
        for (long page = 0; page <= last / PAGE; page++) {
            long end = Math.min(last, (page + 1) * PAGE - 1);
            long members = Math.min(end - Math.max(1, page * PAGE) + 1, end % 2 == 0 ? MEMBERS + 1 : MEMBERS);
            Object counted = client.execute("SCARD", "page" + page);
            if (last > 0 && !counted.equals(members)) {
                return "page" + page + " has " + counted + " members, not " + members;
            }
        }
        for (int i = 0; i < LISTS; i++) {
            long entries = last / LISTS + (i > 0 && i <= last % LISTS ? 1 : 0);
            Object length = client.execute("LLEN", "list" + i);
            if (!length.equals(entries)) {
                return "list" + i + " has " + length + " entries, not " + entries;
            }
            Object newest = client.execute("LINDEX", "list" + i, "-1");
            if (entries > 0 && !String.valueOf(newest).equals("" + (last - (last - i) % LISTS))) {
                return "list" + i + " ends with " + newest;
            }
            long sum = ((List<?>) client.execute("HVALS", "hash" + i))
                    .stream()
                            .mapToLong(value -> Long.parseLong(String.valueOf(value)))
                            .sum();
            Object letters = client.execute("STRLEN", "text" + i);
            if (sum != entries || !letters.equals(entries)) {
                return "hash" + i + " and text" + i + " count " + sum + " and " + letters + ", not " + entries;
            }
        }
        return null;
    }
}
