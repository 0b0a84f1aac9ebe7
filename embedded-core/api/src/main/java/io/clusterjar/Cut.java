package io.clusterjar;

import io.clusterjar.internal.fault.spec.FaultValue;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;

/**
 * The mode, traffic types and direction of a network partition.
 *
 * <pre>{@code
 * network.isolate(node);                                 // BLACKHOLE, both ways, all planes
 * network.isolate(node, Cut.RESET.on(Plane.BUS));
 * network.partition(a, b, Cut.HOLD.oneWay());
 * }</pre>
 *
 * <p>Immutable.
 *
 * @since 0.1.0
 */
public final class Cut {
    /**
     * Drops all packets, so that connections stall and connection attempts hang. The default for {@code isolate} and
     * {@code partition}.
     *
     * @see CutMode#BLACKHOLE
     */
    public static final Cut BLACKHOLE = new Cut(CutMode.BLACKHOLE, EnumSet.allOf(Plane.class), false);

    /** Resets open connections immediately and refuses new ones. */
    public static final Cut RESET = new Cut(CutMode.RESET, EnumSet.allOf(Plane.class), false);

    /** Buffers all traffic and delivers it when the fault is closed. */
    public static final Cut HOLD = new Cut(CutMode.HOLD, EnumSet.allOf(Plane.class), false);

    private final CutMode mode;
    private final Set<Plane> planes;
    private final boolean oneWay;

    private Cut(CutMode mode, Set<Plane> planes, boolean oneWay) {
        this.mode = mode;
        this.planes = Collections.unmodifiableSet(EnumSet.copyOf(planes));
        this.oneWay = oneWay;
    }

    /** Returns the cut with this mode, in both directions and on all planes. */
    public static Cut of(CutMode mode) {
        Objects.requireNonNull(mode, "mode");
        return switch (mode) {
            case HOLD -> HOLD;
            case BLACKHOLE -> BLACKHOLE;
            case RESET -> RESET;
        };
    }

    /** Returns a copy that affects only the given traffic types. */
    public Cut on(Plane first, Plane... others) {
        Objects.requireNonNull(first, "first");
        Objects.requireNonNull(others, "others");
        Set<Plane> only = EnumSet.of(first);
        only.addAll(List.of(others));
        return new Cut(mode, only, oneWay);
    }

    /**
     * Returns a copy that blocks only traffic from the first side to the second. With {@code isolate}, it blocks the
     * traffic that the isolated group sends.
     *
     * <p>This acts like a proxy that holds one direction. A firewall stalls both directions, because it also drops
     * TCP's acknowledgements. After a one-way cut from a master to its replica, {@code NOREPLICAS} starts after 60 s
     * here, and after 11 s behind a firewall.
     */
    public Cut oneWay() {
        return new Cut(mode, planes, true);
    }

    /** Returns a partition or an isolation with this cut. */
    FaultValue applyTo(FaultValue sides) {
        return sides.with("mode", mode, "planes", planes, "oneWay", oneWay);
    }

    @Override
    public String toString() {
        return mode.name().toLowerCase(Locale.ROOT) + (oneWay ? " one way" : "") + " on " + planes;
    }
}
