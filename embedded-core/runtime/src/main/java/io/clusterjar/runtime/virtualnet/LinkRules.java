package io.clusterjar.runtime.virtualnet;

import io.clusterjar.engine.port.net.LinkCut;
import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.port.time.TimeLimits;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The built-in link rules. */
public final class LinkRules {
    private static final double NANOS_PER_SECOND = 1e9;
    /** Bounds the stall, so that tests finish. Real TCP has no such limit. */
    private static final int MAX_CONSECUTIVE_LOSSES = 6;

    /** The links that the consequences of one event cross in sequence: a request and its reply, through a proxy. */
    private static final int SETTLING_HOPS = 4;

    private LinkRules() {}

    public static LinkRule.Factory cut(LinkCut mode) {
        return new Steady(new Cut(mode), 0);
    }

    static LinkRule always(LinkCut mode) {
        return new Cut(mode);
    }

    /** Adds {@code latency} plus a uniformly distributed delay of up to {@code jitter}. */
    public static LinkRule.Factory latency(Duration latency, Duration jitter) {
        long fixedNs = TimeLimits.check("latency", latency).toNanos();
        long jitterNs = TimeLimits.check("jitter", jitter).toNanos();
        if (jitterNs == 0) {
            return new Steady(new Latency(fixedNs, () -> 0), SETTLING_HOPS * fixedNs);
        }
        return (_, random, _) -> new Latency(fixedNs, () -> (long) (random.nextDouble() * jitterNs));
    }

    /**
     * Loses each segment with {@code probability}. A loss stalls the stream for one retransmission timeout, which
     * doubles with each consecutive loss.
     */
    public static LinkRule.Factory loss(double probability) {
        if (!(probability >= 0 && probability <= 1)) {
            throw new IllegalArgumentException("probability=" + probability + " must be between 0 and 1");
        }
        return (_, random, _) -> (_, _) -> stallNs(probability, random);
    }

    /** Limits the total throughput of all streams on the link. */
    public static LinkRule.Factory bandwidth(long bytesPerSecond) {
        if (bytesPerSecond <= 0) {
            throw new IllegalArgumentException("bytesPerSecond=" + bytesPerSecond + " must be positive");
        }
        return (_, _, _) -> new Bandwidth(bytesPerSecond);
    }

    /** Alternates between healthy for {@code up} and black-holed for {@code down}, starting healthy. */
    public static LinkRule.Factory flaky(Duration up, Duration down) {
        long upNs = TimeLimits.check("up", up).toNanos();
        long downNs = TimeLimits.check("down", down).toNanos();
        if (upNs + downNs == 0) {
            throw new IllegalArgumentException("up=0s and down=0s must not both be zero");
        }
        return (_, _, nowNs) -> new Flaky(nowNs, upNs, downNs);
    }

    private static long stallNs(double probability, RandomSource random) {
        long retransmissionNs = Pipe.RETRANSMISSION_NS;
        long stallNs = 0;
        for (int losses = 0; losses < MAX_CONSECUTIVE_LOSSES && random.nextDouble() < probability; losses++) {
            stallNs += retransmissionNs << losses;
        }
        return stallNs;
    }

    /** The factory of a stateless rule, which treats every heartbeat alike. */
    private record Steady(LinkRule rule, long settlingNs) implements LinkRule.Factory {
        @Override
        public LinkRule forLink(LinkId link, RandomSource random, long nowNs) {
            return rule;
        }
    }

    private record Cut(LinkCut mode) implements LinkRule {
        @Override
        public long delayNs(int lengthBytes, long nowNs) {
            return 0;
        }

        @Override
        public LinkCut cut(long nowNs) {
            return mode;
        }

        @Override
        public long stallNs() {
            return NEVER;
        }
    }

    private record Latency(long stallNs, LongSupplier jitterNs) implements LinkRule {
        @Override
        public long delayNs(int lengthBytes, long nowNs) {
            return stallNs + jitterNs.getAsLong();
        }
    }

    private static final class Bandwidth implements LinkRule {
        private final long bytesPerSecond;
        private long freeAtNs = Long.MIN_VALUE;

        Bandwidth(long bytesPerSecond) {
            this.bytesPerSecond = bytesPerSecond;
        }

        @Override
        public long delayNs(int lengthBytes, long nowNs) {
            freeAtNs = Math.max(nowNs, freeAtNs) + (long) (lengthBytes * NANOS_PER_SECOND / bytesPerSecond);
            return freeAtNs - nowNs;
        }
    }

    private record Flaky(long startNs, long upNs, long downNs) implements LinkRule {
        @Override
        public long delayNs(int lengthBytes, long nowNs) {
            return 0;
        }

        @Override
        public @Nullable LinkCut cut(long nowNs) {
            return phaseNs(nowNs) >= upNs ? LinkCut.BLACKHOLE : null;
        }

        @Override
        public long cutEndsNs(long nowNs) {
            return upNs == 0 ? NEVER : nowNs - phaseNs(nowNs) + upNs + downNs;
        }

        @Override
        public long stallNs() {
            return upNs == 0 ? NEVER : downNs;
        }

        private long phaseNs(long nowNs) {
            return Math.floorMod(nowNs - startNs, upNs + downNs);
        }
    }
}
