package io.clusterjar.simulation.plan;

import io.clusterjar.Fault;
import io.clusterjar.Network;
import io.clusterjar.engine.port.time.TimeLimits;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Objects;

/**
 * A kind of link degradation: latency, packet loss, intermittent outages or a bandwidth limit.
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
}
