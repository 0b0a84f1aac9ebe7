package io.clusterjar.agent.internal.dns;

import io.clusterjar.agent.internal.loader.SystemProperties;
import io.clusterjar.agent.internal.process.SimProcess;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The cache of {@link java.net.InetAddress} in one process, in virtual time. Like the JVM, it reads its settings once,
 * at the first look-up. It holds at most one entry for each endpoint. Used only by the thread that has control.
 */
final class AddressCache {
    private static final int DEFAULT_TTL_SECONDS = 30;

    /** An answer, which has no address if the look-up failed. The times are those of the process' monotonic clock. */
    private record Entry(List<String> addresses, long expiresNs, long staleUntilNs) {}

    private final SimProcess process;
    private final Map<String, Entry> entries = new HashMap<>();
    private final int ttlSeconds = seconds("ttl", DEFAULT_TTL_SECONDS);
    private final int negativeTtlSeconds = seconds("negative.ttl", 0);
    private final int staleTtlSeconds = seconds("stale.ttl", 0);

    AddressCache(SimProcess process) {
        this.process = process;
    }

    /** Returns the cached answer, or else that of {@code query}, which may block. An empty list is a failure. */
    List<String> lookUp(String name, Supplier<List<String>> query) {
        Entry known = entries.get(name);
        if (known != null && process.nanoTime() < known.expiresNs) {
            return known.addresses;
        }
        List<String> answer = query.get();
        Entry entry;
        if (!answer.isEmpty()) {
            entry = new Entry(answer, after(ttlSeconds), after(ttlSeconds > 0 ? Math.max(0, staleTtlSeconds) : 0));
        } else if (known != null && process.nanoTime() < known.staleUntilNs) {
            entry = new Entry(known.addresses, Math.min(after(ttlSeconds), known.staleUntilNs), known.staleUntilNs);
        } else {
            entry = new Entry(answer, after(negativeTtlSeconds), after(0));
        }
        entries.put(name, entry);
        return entry.addresses;
    }

    /** A negative TTL means for ever. */
    private long after(int seconds) {
        return seconds < 0 ? Long.MAX_VALUE : process.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    }

    /** Reads a security property, or else the system property that the JDK accepts in its place. */
    private static int seconds(String setting, int fallback) {
        Integer value = parse(CacheProperties.getProperty(CacheProperties.PREFIX + setting));
        if (value == null) {
            value = SystemProperties.getInteger("sun.net.inetaddr." + setting);
        }
        return value == null ? fallback : value;
    }

    private static @Nullable Integer parse(@Nullable String text) {
        try {
            return text == null ? null : Integer.valueOf(text);
        } catch (NumberFormatException _) {
            return null; // the JDK ignores such a value
        }
    }
}
