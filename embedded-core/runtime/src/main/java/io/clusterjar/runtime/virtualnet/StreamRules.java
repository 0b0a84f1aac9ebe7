package io.clusterjar.runtime.virtualnet;

import io.clusterjar.engine.port.net.LinkCut;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.port.time.TimeLimits;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The built-in rules that keep state for each connection. Each factory belongs to one fault. */
public final class StreamRules {
    private StreamRules() {}

    /** Delivers data in pieces of at most {@code maxBytes}, with at least {@code gap} between two pieces. */
    public static LinkRule.Factory slice(int maxBytes, Duration gap) {
        if (maxBytes < 1) {
            throw new IllegalArgumentException("maxBytes=" + maxBytes + " must be 1 or more");
        }
        long gapNs = positiveNs("gap", gap);
        return new Factory(() -> new PerConnection(_ -> new Slicer(maxBytes, gapNs)), LinkRule.NEVER);
    }

    /** Closes a connection once it has delivered {@code bytes} in one direction. */
    public static LinkRule.Factory closeAfter(long bytes) {
        if (bytes < 0) {
            throw new IllegalArgumentException("bytes=" + bytes + " must be 0 or more");
        }
        return new Factory(() -> new PerConnection(_ -> new ByteLimit(bytes)), LinkRule.NEVER);
    }

    /**
     * Black-holes a connection that has carried neither data nor a keepalive probe for {@code timeout}. Must be applied
     * in both directions.
     */
    public static LinkRule.Factory dropIdle(Duration timeout) {
        long timeoutNs = positiveNs("timeout", timeout);
        PerConnection bothDirections = new PerConnection(startNs -> new IdleDrop(timeoutNs, startNs));
        return new Factory(() -> bothDirections, timeoutNs);
    }

    /** Black-holes the connections that are open when the rule is applied, and no later ones. */
    public static LinkRule.Factory dropOpen() {
        return new DropOpen();
    }

    private static long positiveNs(String name, Duration duration) {
        if (duration.isNegative() || duration.isZero()) {
            throw new IllegalArgumentException(name + "=" + Durations.format(duration) + " must be positive");
        }
        return TimeLimits.check(name, duration).toNanos();
    }

    private record Factory(Supplier<PerConnection> rules, long settlingNs) implements LinkRule.Factory {
        @Override
        public LinkRule forLink(LinkId link, RandomSource random, long nowNs) {
            return rules.get();
        }

        @Override
        public boolean isPerConnection() {
            return true;
        }
    }

    private static final class DropOpen implements LinkRule.Factory {
        private static final LinkRule UNAFFECTED = (_, _) -> 0;

        private boolean applied;
        private final PerConnection rules = new PerConnection(startNs -> applied ? UNAFFECTED : new Dropped(startNs));

        @Override
        public LinkRule forLink(LinkId link, RandomSource random, long nowNs) {
            return rules;
        }

        @Override
        public void onApplied() {
            applied = true;
        }

        @Override
        public boolean isPerConnection() {
            return true;
        }

        @Override
        public long settlingNs() {
            return 0;
        }
    }

    private record Dropped(long dropAtNs) implements LinkRule {
        @Override
        public long delayNs(int lengthBytes, long nowNs) {
            return 0;
        }

        @Override
        public LinkCut cut(long nowNs) {
            return LinkCut.BLACKHOLE;
        }
    }

    /** Creates one rule for each connection, and has no effect of its own. Guarded by the network's fault list. */
    private static final class PerConnection implements LinkRule {
        private final LongFunction<LinkRule> factory;
        private final Map<Object, LinkRule> rules = new WeakHashMap<>();

        PerConnection(LongFunction<LinkRule> factory) {
            this.factory = factory;
        }

        @Override
        public long delayNs(int lengthBytes, long nowNs) {
            return 0;
        }

        @Override
        public LinkRule forConnection(Object connection, long nowNs) {
            return rules.computeIfAbsent(connection, _ -> factory.apply(nowNs));
        }
    }

    private static final class Slicer implements LinkRule {
        private final int maxBytes;
        private final long gapNs;
        private long nextNs = Long.MIN_VALUE;

        Slicer(int maxBytes, long gapNs) {
            this.maxBytes = maxBytes;
            this.gapNs = gapNs;
        }

        @Override
        public long delayNs(int lengthBytes, long nowNs) {
            return 0;
        }

        @Override
        public long nextPieceNs() {
            return nextNs;
        }

        @Override
        public long maxPieceBytes() {
            return maxBytes;
        }

        @Override
        public void onDelivered(int lengthBytes, long nowNs) {
            nextNs = nowNs + gapNs;
        }
    }

    private static final class ByteLimit implements LinkRule {
        private long remainingBytes;

        ByteLimit(long bytes) {
            remainingBytes = bytes;
        }

        @Override
        public long delayNs(int lengthBytes, long nowNs) {
            return 0;
        }

        @Override
        public long maxPieceBytes() {
            return remainingBytes;
        }

        @Override
        public void onDelivered(int lengthBytes, long nowNs) {
            remainingBytes -= lengthBytes;
        }
    }

    /** Shared by both directions of a connection, which may run on different loops. */
    private static final class IdleDrop implements LinkRule {
        private final long timeoutNs;
        /** The directions whose receiver sends probes more often than the timeout. The probes need no timer. */
        private final Set<LinkId> probing = new HashSet<>();

        private long dropAtNs;
        private boolean dropped;

        IdleDrop(long timeoutNs, long startNs) {
            this.timeoutNs = timeoutNs;
            this.dropAtNs = startNs + timeoutNs;
        }

        @Override
        public long delayNs(int lengthBytes, long nowNs) {
            onDelivered(lengthBytes, nowNs);
            return 0;
        }

        @Override
        public synchronized void onDelivered(int lengthBytes, long nowNs) {
            if (cut(nowNs) == null) {
                dropAtNs = Math.max(dropAtNs, nowNs + timeoutNs);
            }
        }

        @Override
        public synchronized void onKeepAlive(LinkId link, long idleNs, long nowNs) {
            if (idleNs >= timeoutNs) {
                if (probing.remove(link)) {
                    dropAtNs = Math.max(dropAtNs, nowNs + timeoutNs);
                }
            } else if (cut(nowNs) == null) {
                probing.add(link);
            }
        }

        @Override
        public synchronized @Nullable LinkCut cut(long nowNs) {
            dropped |= nowNs >= dropAtNs();
            return dropped ? LinkCut.BLACKHOLE : null;
        }

        @Override
        public synchronized long dropAtNs() {
            return probing.isEmpty() ? dropAtNs : NEVER;
        }
    }
}
