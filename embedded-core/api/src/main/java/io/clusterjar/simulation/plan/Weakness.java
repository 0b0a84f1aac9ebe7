package io.clusterjar.simulation.plan;

import io.clusterjar.Fault;
import io.clusterjar.Network;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.engine.port.time.TimeLimits;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Objects;

/**
 * A kind of link degradation: latency, packet loss, intermittent outages, a bandwidth limit or a stream fault.
 *
 * @since 0.1.0
 */
public sealed interface Weakness {
    /** Applies the degradation to a link. Closing the result removes it. */
    Fault apply(Network.Link link);

    /** Returns the first word of the fault's text form, such as {@code slow}. */
    String verb();

    /** Returns the {@code name=value} options of the text form. */
    String text();

    /**
     * Added latency.
     *
     * @param latency the minimum delay
     * @param jitter the maximum additional random delay
     */
    record Slow(Duration latency, Duration jitter) implements Weakness {
        /** Validates the times and truncates them to microseconds. */
        public Slow {
            Objects.requireNonNull(jitter, "jitter");
            Objects.requireNonNull(latency, "latency");
            latency = TimeLimits.check("latency", latency).truncatedTo(ChronoUnit.MICROS);
            jitter = TimeLimits.check("jitter", jitter).truncatedTo(ChronoUnit.MICROS);
        }

        @Override
        public Fault apply(Network.Link link) {
            return link.latency(latency, jitter);
        }

        @Override
        public String verb() {
            return "slow";
        }

        @Override
        public String text() {
            return "latency=" + latency.toNanos() / 1000 + " jitter=" + jitter.toNanos() / 1000;
        }
    }

    /**
     * Packet loss. Lost segments are retransmitted, so they arrive late.
     *
     * @param probability the probability of losing each segment; 0 to 1
     */
    record Lossy(double probability) implements Weakness {
        /** Validates the probability. */
        public Lossy {
            if (!(probability >= 0 && probability <= 1)) {
                throw new IllegalArgumentException("probability=" + probability + " must be between 0 and 1");
            }
        }

        @Override
        public Fault apply(Network.Link link) {
            return link.loss(probability);
        }

        @Override
        public String verb() {
            return "lossy";
        }

        @Override
        public String text() {
            return "probability=" + probability;
        }
    }

    /**
     * A link that alternates between up and down.
     *
     * @param up the length of each working period
     * @param down the length of each outage
     */
    record Flaky(Duration up, Duration down) implements Weakness {
        /** Truncates the times to milliseconds. At least one must be 1 ms or more. */
        public Flaky {
            Objects.requireNonNull(down, "down");
            Objects.requireNonNull(up, "up");
            up = TimeLimits.check("up", up).truncatedTo(ChronoUnit.MILLIS);
            down = TimeLimits.check("down", down).truncatedTo(ChronoUnit.MILLIS);
            if (up.isZero() && down.isZero()) {
                throw new IllegalArgumentException("up or down must be 1ms or more");
            }
        }

        @Override
        public Fault apply(Network.Link link) {
            return link.flaky(up, down);
        }

        @Override
        public String verb() {
            return "flaky";
        }

        @Override
        public String text() {
            return "up=" + up.toMillis() + " down=" + down.toMillis();
        }
    }

    /**
     * A bandwidth limit.
     *
     * @param bytesPerSecond the limit; 1 or more
     */
    record Narrow(long bytesPerSecond) implements Weakness {
        /** Validates the limit. */
        public Narrow {
            if (bytesPerSecond < 1) {
                throw new IllegalArgumentException("bytesPerSecond=" + bytesPerSecond + " must be 1 or more");
            }
        }

        @Override
        public Fault apply(Network.Link link) {
            return link.bandwidth(bytesPerSecond);
        }

        @Override
        public String verb() {
            return "narrow";
        }

        @Override
        public String text() {
            return "bytes=" + bytesPerSecond;
        }
    }

    /**
     * Delivery in small pieces; see {@link Network.Link#slice}.
     *
     * @param maxBytes the size of a piece; 1 or more
     * @param gap the time between two pieces; 1 ms or more, truncated to milliseconds
     */
    record Slice(int maxBytes, Duration gap) implements Weakness {
        /** Validates the arguments. */
        public Slice {
            if (maxBytes < 1) {
                throw new IllegalArgumentException("maxBytes=" + maxBytes + " must be 1 or more");
            }
            gap = wholeMillis("gap", gap);
        }

        @Override
        public Fault apply(Network.Link link) {
            return link.slice(maxBytes, gap);
        }

        @Override
        public String verb() {
            return "slice";
        }

        @Override
        public String text() {
            return "bytes=" + maxBytes + " gap=" + gap.toMillis();
        }
    }

    /**
     * A limit on the bytes of each connection; see {@link Network.Link#closeAfter}.
     *
     * @param bytes the bytes that are delivered before the connection closes; 0 or more
     */
    record CloseAfter(long bytes) implements Weakness {
        /** Validates the arguments. */
        public CloseAfter {
            if (bytes < 0) {
                throw new IllegalArgumentException("bytes=" + bytes + " must be 0 or more");
            }
        }

        @Override
        public Fault apply(Network.Link link) {
            return link.closeAfter(bytes);
        }

        @Override
        public String verb() {
            return "close";
        }

        @Override
        public String text() {
            return "bytes=" + bytes;
        }
    }

    /**
     * The silent loss of idle connections; see {@link Network.Link#dropIdle}.
     *
     * @param timeout the idle time; 1 ms or more, truncated to milliseconds
     */
    record DropIdle(Duration timeout) implements Weakness {
        /** Validates the arguments. */
        public DropIdle {
            timeout = wholeMillis("timeout", timeout);
        }

        @Override
        public Fault apply(Network.Link link) {
            return link.dropIdle(timeout);
        }

        @Override
        public String verb() {
            return "idle";
        }

        @Override
        public String text() {
            return "timeout=" + timeout.toMillis();
        }
    }

    /**
     * Another degradation, restricted to a share of the connections or to one direction.
     *
     * @param weakness the degradation; not itself restricted
     * @param share 0 to 1, and less than 1 unless {@code oneWay} is true; see {@link Network.Link#share}
     * @param oneWay true to affect only traffic from the first side to the second
     */
    record Restricted(Weakness weakness, double share, boolean oneWay) implements Weakness {
        /** Validates the arguments. */
        public Restricted {
            if (Objects.requireNonNull(weakness, "weakness") instanceof Restricted) {
                throw new IllegalArgumentException("weakness=" + weakness + " is already restricted");
            }
            if (!(share >= 0 && share <= 1)) {
                throw new IllegalArgumentException("share=" + share + " must be between 0 and 1");
            }
            if (share == 1 && !oneWay) {
                throw new IllegalArgumentException(
                        "share=1.0 and oneWay=false restrict nothing; use the weakness itself");
            }
        }

        @Override
        public Fault apply(Network.Link link) {
            return weakness.apply((oneWay ? link.oneWay() : link).share(share));
        }

        @Override
        public String verb() {
            return weakness.verb();
        }

        @Override
        public String text() {
            return weakness.text() + (share < 1 ? " share=" + share : "") + (oneWay ? " way=one" : "");
        }
    }

    private static Duration wholeMillis(String name, Duration time) {
        Objects.requireNonNull(time, name);
        if (TimeLimits.check(name, time).toMillis() < 1) {
            throw new IllegalArgumentException(name + "=" + Durations.format(time) + " must be 1ms or more");
        }
        return time.truncatedTo(ChronoUnit.MILLIS);
    }
}
