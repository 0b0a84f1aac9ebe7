package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * A client that sets keys of all shards in turn, each only after the reply to the previous one. In every state that
 * exists, the keys up to some position have one round's number, and the rest have that of the round before.
 */
public final class ChainedWrites {
    public static final int KEYS = 12;

    private final BiConsumer<String, String> set;
    private final AtomicLong writes = new AtomicLong();

    public ChainedWrites(BiConsumer<String, String> set) {
        this.set = set;
    }

    public static String key(long position) {
        return "chain:" + position % KEYS;
    }

    /** Must be called by one thread at a time. */
    public void write() {
        set.accept(key(writes()), Long.toString(writes() / KEYS + 1));
        writes.incrementAndGet();
    }

    public long writes() {
        return writes.get();
    }

    /** Checks that the keys have a state that existed, and returns the number of writes that led to it. */
    public static long assertExisted(Function<String, String> get) {
        List<Long> rounds = IntStream.range(0, KEYS)
                .mapToObj(position -> Long.valueOf(Objects.requireNonNullElse(get.apply(key(position)), "0")))
                .toList();
        assertThat(rounds).isSortedAccordingTo(Comparator.reverseOrder());
        assertThat(rounds.get(0) - rounds.get(KEYS - 1)).as("%s", rounds).isLessThanOrEqualTo(1);
        return rounds.stream().mapToLong(Long::longValue).sum();
    }
}
