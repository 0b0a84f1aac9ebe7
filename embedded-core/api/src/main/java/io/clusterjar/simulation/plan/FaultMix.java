package io.clusterjar.simulation.plan;

import io.clusterjar.internal.fault.spec.LegacySyntax;
import io.clusterjar.internal.simulation.plan.FaultPlanGenerator;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * An immutable generator of fault plans. For each seed it picks faults at a given rate, by weighted kind.
 *
 * <pre>{@code
 * FaultMix.standard().perMinute(12).weight(Kind.CRASH, 0).weight(Kind.LATENCY, 20)
 * }</pre>
 *
 * <p>The text form lists the differences from a named mix: {@code standard perMinute=12.0 crash=0 latency=20}.
 *
 * <p>Faults that stop nodes (crashes, pauses and disk failures) are skipped if they would leave no majority of the
 * nodes or of the initial masters running. Partitions may still remove the quorum temporarily.
 *
 * <p>The kinds whose names start with {@code APP_} or {@code CALL_} apply only to a simulation that runs application
 * instances.
 *
 * <p>A plan has at most 100,000 steps, which is eleven days at the standard rate.
 *
 * @since 0.1.0
 */
public final class FaultMix implements FaultSource {
    private static final String STANDARD = "standard";
    private static final String APPLICATION = "application";

    /** The possible first words of the text form. */
    static final List<String> NAMES = List.of(STANDARD, APPLICATION);

    private static final double STANDARD_PER_MINUTE = 6;

    private static final double APPLICATION_PER_MINUTE = 18;
    private static final String RATE_OPTION = "perMinute";
    private static final int MAX_WEIGHT = 1_000_000;

    /** A kind of generated fault. A kind with weight 4 occurs twice as often as one with weight 2. */
    public enum Kind {
        /** Isolates fewer than half of the nodes from all other nodes and clients. */
        ISOLATE(4),
        /** Splits the nodes into two groups, on some or all planes, in one or both directions. */
        HALVES(2),
        /** Like {@link #ISOLATE}, with random planes, direction and cut mode. */
        CUT(2),
        /** Partitions two nodes from each other. */
        PAIR(2),
        /** Isolates nodes one by one, and reconnects them in a different order. */
        SWIZZLE(2),
        /** Partitions a ring of nodes so that each reaches a different majority. */
        RING(2),
        /** Splits the nodes into two groups, with one node that reaches both. */
        BRIDGE(2),
        /** Makes links alternate between up and down. */
        FLAKY(2),
        /** Adds packet loss. */
        LOSS(2),
        /** Adds latency. */
        LATENCY(2),
        /** Limits bandwidth. */
        BANDWIDTH(2),
        /** Crashes a process or cuts its power, then restarts it. */
        CRASH(4),
        /** Pauses a process. */
        PAUSE(2),
        /** Offsets a node's wall clock. */
        SKEW(1),
        /** Makes a node's clocks run fast or slow. */
        DRIFT(1),
        /** Makes a disk slow, full or failing. A node that exits as a result restarts afterwards. */
        DISK(2),
        /** Delays, drops or duplicates cluster bus messages. */
        MESSAGES(2),
        /** Starts a manual failover, coordinated or forced. */
        FAILOVER(2),
        /** Migrates a slot to another master. */
        MOVE(2),
        /** Changes a configuration parameter temporarily. */
        CONFIG(1),
        /** Replaces a replica with an empty node. */
        WIPE(1),
        /** Rejects or delays requests, or drops a connection or crashes a node during one. Off by default. */
        REQUEST(0),
        /** Delivers the data of client connections in small pieces. Off by default. */
        SLICE(0),
        /** Closes client connections after a number of bytes. Off by default. */
        CLOSE_AFTER(0),
        /** Silently drops idle client connections. Off by default. */
        DROP_IDLE(0),
        /** Restarts a node at a new address, and later at its original one. Off by default. */
        ADDRESS(0),
        /** Holds a node in {@code LOADING} after a restart or in a full synchronisation. Off by default. */
        LOADING(0),
        /**
         * Pauses an application instance for 1 s to 2 min, which can outlast the lease of a lock.
         *
         * @since 0.1.0
         */
        APP_PAUSE(6),
        /**
         * Kills an application instance, and restarts it after 1 s to 30 s.
         *
         * @since 0.1.0
         */
        APP_CRASH(4),
        /**
         * Offsets the wall clock of an application instance by up to a minute.
         *
         * @since 0.1.0
         */
        APP_SKEW(2),
        /**
         * Partitions an application instance from some or all servers, or adds latency or loss to its links.
         *
         * @since 0.1.0
         */
        APP_NETWORK(6),
        /**
         * Stalls the replies to an application instance, or closes its connection after a write has executed.
         *
         * @since 0.1.0
         */
        APP_REPLY(6),
        /**
         * Restarts a cluster node at a new address, which it keeps after healing. An application must refresh its
         * topology to find it. Occurs at most once per plan, and only with application instances and several masters.
         *
         * <p>It also finds clients that are configured with only one node.
         *
         * @since 0.1.0
         */
        APP_TOPOLOGY(3),
        /**
         * Makes the SQL database slow or unreachable, for one application instance or for all. Off by default.
         *
         * <p>The fault lasts up to 30 s.
         *
         * @since 0.1.0
         */
        APP_DATABASE(0),
        /**
         * Closes an instance's database connection after a commit has succeeded, before its reply. Off by default.
         *
         * @since 0.1.0
         */
        APP_COMMIT(0),
        /**
         * Kills an instance between two of its calls. Only in {@link FaultMix#application}.
         *
         * @since 0.1.0
         */
        CALL_CRASH(0),
        /**
         * Pauses an instance between two of its calls. Only in {@link FaultMix#application}.
         *
         * @since 0.1.0
         */
        CALL_PAUSE(0),
        /**
         * Loses the request or the reply of an instance's call. Only in {@link FaultMix#application}.
         *
         * @since 0.1.0
         */
        CALL_DROP(0),
        /**
         * Crashes a master that has answered a command but not replicated it. Only in {@link FaultMix#application}.
         *
         * @since 0.1.0
         */
        CALL_FAILOVER(0);

        private final int standardWeight;

        Kind(int standardWeight) {
            this.standardWeight = standardWeight;
        }

        /** Returns this kind's weight in {@link FaultMix#standard}. */
        public int standardWeight() {
            return standardWeight;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    private final double perMinute;
    private final Map<Kind, Integer> weights;

    private FaultMix(double perMinute, Map<Kind, Integer> weights) {
        this.perMinute = perMinute;
        this.weights = Collections.unmodifiableMap(weights);
    }

    /** Returns the standard mix: all kinds that are not off by default, at six faults per minute. */
    public static FaultMix standard() {
        EnumMap<Kind, Integer> weights = new EnumMap<>(Kind.class);
        for (Kind kind : Kind.values()) {
            weights.put(kind, kind.standardWeight());
        }
        return new FaultMix(STANDARD_PER_MINUTE, weights);
    }

    /**
     * Returns the mix for simulated applications. Most of its faults wait for a Redis, SQL or HTTP call of an instance,
     * and prefer calls that are rare in the run. The others are those of {@link #standard}.
     *
     * @since 0.1.0
     */
    public static FaultMix application() {
        return standard()
                .perMinute(APPLICATION_PER_MINUTE)
                .weight(Kind.CALL_CRASH, 90)
                .weight(Kind.CALL_PAUSE, 70)
                .weight(Kind.CALL_DROP, 130)
                .weight(Kind.CALL_FAILOVER, 30);
    }

    /** Returns a mix of only these kinds, with equal weights, at the standard rate. */
    public static FaultMix of(Kind first, Kind... others) {
        Objects.requireNonNull(first, "first");
        Objects.requireNonNull(others, "others");
        EnumMap<Kind, Integer> weights = new EnumMap<>(Kind.class);
        for (Kind kind : Kind.values()) {
            weights.put(kind, kind == first || Arrays.asList(others).contains(kind) ? 1 : 0);
        }
        return new FaultMix(STANDARD_PER_MINUTE, weights);
    }

    /** Returns a mix that generates no faults. */
    public static FaultMix none() {
        return standard().perMinute(0);
    }

    /**
     * Parses the text form. The old names of kinds are also accepted, such as {@code slow} for {@code latency}.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public static FaultMix parse(String text) {
        Objects.requireNonNull(text, "text");
        String[] tokens = text.trim().split("\\s+");
        if (!NAMES.contains(tokens[0])) {
            throw new IllegalArgumentException("mix=" + text + " must start with " + String.join(" or ", NAMES));
        }
        FaultMix mix = tokens[0].equals(STANDARD) ? standard() : application();
        for (String token : Arrays.asList(tokens).subList(1, tokens.length)) {
            int equals = token.indexOf('=');
            try {
                String name = equals < 0 ? token : token.substring(0, equals);
                String number = token.substring(equals + 1);
                mix = name.equals(RATE_OPTION)
                        ? mix.perMinute(Double.parseDouble(number))
                        : mix.weight(kind(name), Integer.parseInt(number));
            } catch (NumberFormatException e) {
                throw new IllegalArgumentException("mix=" + text + ": " + token + " must have the form name=number", e);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("mix=" + text + ": " + e.getMessage(), e);
            }
        }
        return mix;
    }

    private static Kind kind(String name) {
        for (Kind kind : Kind.values()) {
            if (kind.toString().equals(LegacySyntax.mixKind(name))) {
                return kind;
            }
        }
        throw new IllegalArgumentException(
                "kind=" + name + " must be " + RATE_OPTION + " or one of " + List.of(Kind.values()));
    }

    /**
     * Returns a copy with a different rate.
     *
     * @param faults the average number of faults per minute of virtual time; 0 or more
     */
    public FaultMix perMinute(double faults) {
        if (!(faults >= 0)) {
            throw new IllegalArgumentException("faults=" + faults + " must be 0 or more");
        }
        return new FaultMix(faults, weights);
    }

    /**
     * Returns a copy with a different weight for one kind.
     *
     * @param weight 0 to 1,000,000; 0 disables the kind
     */
    public FaultMix weight(Kind kind, int weight) {
        if (weight < 0 || weight > MAX_WEIGHT) {
            throw new IllegalArgumentException("weight=" + weight + " must be between 0 and " + MAX_WEIGHT);
        }
        EnumMap<Kind, Integer> changed = new EnumMap<>(weights);
        changed.put(kind, weight);
        return new FaultMix(perMinute, changed);
    }

    /** Returns the relative weight of each kind. */
    public Map<Kind, Integer> weights() {
        return weights;
    }

    /** Returns the average number of faults per minute of virtual time. */
    public double perMinute() {
        return perMinute;
    }

    @Override
    public FaultPlan plan(long seed, Topology topology, Duration duration) {
        return new FaultPlanGenerator(this, seed, topology, List.of(), duration.toMillis()).generate();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof FaultMix that && perMinute == that.perMinute && weights.equals(that.weights);
    }

    @Override
    public int hashCode() {
        return toString().hashCode();
    }

    @Override
    public String toString() {
        boolean aimsAtCalls = EnumSet.range(Kind.CALL_CRASH, Kind.CALL_FAILOVER).stream()
                .anyMatch(kind -> weights.getOrDefault(kind, 0) > 0);
        FaultMix named = aimsAtCalls ? application() : standard();
        StringBuilder text = new StringBuilder(aimsAtCalls ? APPLICATION : STANDARD);
        if (perMinute != named.perMinute) {
            text.append(' ').append(RATE_OPTION).append('=').append(perMinute);
        }
        weights.forEach((kind, weight) -> {
            if (!weight.equals(named.weights.get(kind))) {
                text.append(' ').append(kind).append('=').append(weight);
            }
        });
        return text.toString();
    }
}
