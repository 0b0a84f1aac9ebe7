package io.clusterjar.simulation.plan;

import io.clusterjar.ActiveFault;
import io.clusterjar.internal.fault.spec.FaultValue;
import java.util.Locale;
import java.util.Objects;

/**
 * A fault that is an operator action, or that needs one to be repaired.
 *
 * @deprecated Use {@link FaultSpec#parse} or {@link FaultSpec#of}.
 * @since 0.1.0
 */
@Deprecated(since = "0.1.0")
public sealed interface Order extends FaultSpec {
    /**
     * A manual failover with {@code CLUSTER FAILOVER}. Healing does not undo it. Redis may reject or abort it.
     *
     * @param nodes the replicas to promote; masters are skipped
     * @param mode the failover option
     */
    record Failover(Selector nodes, Mode mode) implements Order {
        /** The option of {@code CLUSTER FAILOVER}. */
        public enum Mode {
            /** No option. The master pauses writes first, so none are lost. */
            AGREED,
            /** Skips coordination with the master. The other masters still vote. */
            FORCE,
            /** Skips the election. Two nodes may briefly own the same slots in the same epoch, and lose writes. */
            TAKEOVER
        }

        /** Validates that the selector can match replicas. */
        public Failover {
            Objects.requireNonNull(mode, "mode");
            Objects.requireNonNull(nodes, "nodes");
            ReleasedRecords.check(ActiveFault.Kind.FAILOVER, "node", nodes);
        }

        @Override
        public String toString() {
            return ReleasedRecords.valueOf(this).toString();
        }
    }

    /**
     * A temporary {@code CONFIG SET}. Healing restores the value that the node started with.
     *
     * @param nodes the affected nodes
     * @param name the parameter; not {@code port}, {@code tls-port} or {@code bind}
     * @param value the value, without whitespace, {@code ;} or {@code (}
     */
    record Setting(Selector nodes, String name, String value) implements Order {
        /** Validates that {@code CONFIG SET} accepts the parameter and value. */
        public Setting {
            Objects.requireNonNull(name, "name");
            Objects.requireNonNull(nodes, "nodes");
            Objects.requireNonNull(value, "value");
            name = name.toLowerCase(Locale.ROOT);
            if (value.matches(".*[\\s;(].*")) {
                throw new IllegalArgumentException("value=" + value + " must not contain whitespace, ; or (");
            }
            FaultValue.of(ActiveFault.Kind.CONFIG, "node", nodes, "name", name, "value", value);
        }

        @Override
        public String toString() {
            return ReleasedRecords.valueOf(this).toString();
        }
    }

    /**
     * A slow slot migration. Half of the keys move while the fault is active, and the rest when it is healed.
     *
     * @param to the target: the first selected node that is a running master
     * @param from 0 to 16383; the fault moves the first non-empty, stable slot from here on, wrapping around
     */
    record Move(Selector to, int from) implements Order {
        /** Validates the selector and the slot. */
        public Move {
            Objects.requireNonNull(to, "to");
            ReleasedRecords.check(ActiveFault.Kind.MOVE, "node", to);
            ReleasedRecords.check(ActiveFault.Kind.MOVE, "from", from);
        }

        @Override
        public String toString() {
            return ReleasedRecords.valueOf(this).toString();
        }
    }

    /**
     * The loss of a replica and its disk. Healing starts an empty node, joins it as a replica, and makes the other
     * nodes forget the old one.
     *
     * @param nodes the replicas to replace; masters are skipped, because their slots could be lost permanently
     */
    record Wipe(Selector nodes) implements Order {
        /** Validates that the selector can match replicas. */
        public Wipe {
            Objects.requireNonNull(nodes, "nodes");
            ReleasedRecords.check(ActiveFault.Kind.WIPE, "node", nodes);
        }

        @Override
        public String toString() {
            return ReleasedRecords.valueOf(this).toString();
        }
    }
}
