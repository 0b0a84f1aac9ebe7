package io.clusterjar.simulation.plan;

import io.clusterjar.ActiveFault;
import io.clusterjar.Fault;
import io.clusterjar.Network;
import io.clusterjar.engine.port.time.TimeLimits;
import io.clusterjar.internal.fault.spec.LegacySyntax;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Objects;

/**
 * A kind of link degradation: latency, packet loss, intermittent outages, a bandwidth limit or a stream fault.
 *
 * @deprecated Use {@link FaultSpec#parse} or {@link FaultSpec#of}.
 * @since 0.1.0
 */
@Deprecated(since = "0.1.0")
public sealed interface Weakness {
    /** Applies the degradation to a link. Closing the result removes it. */
    Fault apply(Network.Link link);

    /** Returns the first word of the fault's old spelling, such as {@code slow}. */
    default String verb() {
        return LegacySyntax.verb(ReleasedRecords.valueOf(this));
    }

    /** Returns the {@code name=value} options of that text form. */
    default String text() {
        return LegacySyntax.options(ReleasedRecords.valueOf(this)).strip();
    }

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
    }

    /**
     * Packet loss. Lost segments are retransmitted, so they arrive late.
     *
     * @param probability the probability of losing each segment; 0 to 1
     */
    record Lossy(double probability) implements Weakness {
        /** Validates the probability. */
        public Lossy {
            ReleasedRecords.check(ActiveFault.Kind.LOSS, "probability", probability);
        }

        @Override
        public Fault apply(Network.Link link) {
            return link.loss(probability);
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
    }

    /**
     * A bandwidth limit.
     *
     * @param bytesPerSecond the limit; 1 or more
     */
    record Narrow(long bytesPerSecond) implements Weakness {
        /** Validates the limit. */
        public Narrow {
            ReleasedRecords.check(ActiveFault.Kind.BANDWIDTH, "bytesPerSecond", bytesPerSecond);
        }

        @Override
        public Fault apply(Network.Link link) {
            return link.bandwidth(bytesPerSecond);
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
            ReleasedRecords.check(ActiveFault.Kind.SLICE, "maxBytes", maxBytes);
            gap = TimeLimits.wholeMillis("gap", gap);
        }

        @Override
        public Fault apply(Network.Link link) {
            return link.slice(maxBytes, gap);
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
            ReleasedRecords.check(ActiveFault.Kind.CLOSE_AFTER, "bytes", bytes);
        }

        @Override
        public Fault apply(Network.Link link) {
            return link.closeAfter(bytes);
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
            timeout = TimeLimits.wholeMillis("timeout", timeout);
        }

        @Override
        public Fault apply(Network.Link link) {
            return link.dropIdle(timeout);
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
            ReleasedRecords.check(ActiveFault.Kind.CUT, "share", share);
            if (share == 1 && !oneWay) {
                throw new IllegalArgumentException(
                        "share=1.0 and oneWay=false restrict nothing; use the weakness itself");
            }
        }

        @Override
        public Fault apply(Network.Link link) {
            return weakness.apply((oneWay ? link.oneWay() : link).share(share));
        }
    }
}
