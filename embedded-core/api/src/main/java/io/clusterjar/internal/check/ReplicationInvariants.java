package io.clusterjar.internal.check;

import io.clusterjar.check.Invariant;
import io.clusterjar.check.InvariantViolation;
import io.clusterjar.check.Scene;
import io.clusterjar.engine.node.RedisNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Replication invariants. */
public final class ReplicationInvariants {
    /** Minimum cluster time between data comparisons for one replica. */
    private static final long COMPARE_PERIOD_MS = 1_000;

    /** Longer period for samples, because a comparison reads all data. */
    private static final long COMPARE_DATA_PERIOD_MS = 10_000;

    private ReplicationInvariants() {}

    /** See {@link io.clusterjar.check.Invariants#replicaIsAPrefix}. */
    public static final class Prefix implements Invariant.Watch {
        public static final String NAME = "replica-is-a-prefix";

        private final Scene scene;
        private final Map<String, Long> comparedMs = new LinkedHashMap<>();

        public Prefix(Scene scene) {
            this.scene = scene;
        }

        @Override
        public void onChange() {
            compareAll(COMPARE_PERIOD_MS);
        }

        @Override
        public void onSample() {
            compareAll(COMPARE_DATA_PERIOD_MS);
        }

        @Override
        public void atEnd() {
            compareAll(0);
        }

        private void compareAll(long periodMs) {
            List<LiveNode> all = LiveNode.of(scene);
            for (LiveNode replica : all) {
                LiveNode master = replica.node().masterLinkUp()
                        ? LiveNode.findByAddress(all, replica.node().master())
                        : null;
                if (master != null
                        && master.node()
                                .inspector()
                                .replicationId()
                                .equals(replica.node().inspector().replicationId())) {
                    compare(replica, master, periodMs);
                }
            }
        }

        private void compare(LiveNode replica, LiveNode master, long periodMs) {
            long replicaOffset = replica.node().offset();
            long masterOffset = master.node().offset();
            if (replicaOffset > masterOffset) {
                throw new InvariantViolation(
                        NAME,
                        replica.name() + " is at offset " + replicaOffset + ", ahead of its master " + master.name()
                                + ", which is at " + masterOffset);
            }
            Long last = comparedMs.get(replica.name());
            boolean due = last == null || scene.nowMs() - last >= periodMs;
            if (replicaOffset == masterOffset && due) {
                comparedMs.put(replica.name(), scene.nowMs());
                if (!replica.node()
                        .inspector()
                        .fingerprint()
                        .equals(master.node().inspector().fingerprint())) {
                    throw new InvariantViolation(
                            NAME,
                            replica.name() + " and its master " + master.name() + " are both at offset " + replicaOffset
                                    + ", but their data differs");
                }
            }
        }
    }

    /** See {@link io.clusterjar.check.Invariants#replicaExpiresNothing}. */
    public static final class NoExpiry implements Invariant.Watch {
        public static final String NAME = "replica-expires-nothing";

        private final Scene scene;
        /** The running replicas at the previous check. */
        private List<Snapshot> replicas = List.of();

        private record Snapshot(RedisNode node, long expired) {}

        public NoExpiry(Scene scene) {
            this.scene = scene;
        }

        @Override
        public void onChange() {
            List<Snapshot> next = new ArrayList<>();
            for (LiveNode liveNode : LiveNode.of(scene)) {
                RedisNode node = liveNode.node();
                if (!node.isMaster()) {
                    Snapshot now = new Snapshot(node, node.inspector().expiredKeys());
                    if (now.expired() > 0) {
                        requireNoNewExpiries(liveNode.name(), now);
                    }
                    next.add(now);
                }
            }
            replicas = next;
        }

        private void requireNoNewExpiries(String name, Snapshot now) {
            for (Snapshot before : replicas) {
                if (before.node() == now.node() && now.expired() > before.expired()) {
                    throw new InvariantViolation(
                            NAME,
                            name + ", a replica, expired " + (now.expired() - before.expired()) + " keys by itself");
                }
            }
        }

        @Override
        public void onSample() {
            onChange();
        }

        @Override
        public void atEnd() {
            onChange();
        }
    }

    /** See {@link io.clusterjar.check.Invariants#replicasAreFedFirst}. */
    public static final class ReplicatedBeforeReply implements Invariant.Watch {
        public static final String NAME = "replicas-are-fed-first";

        private final Scene scene;

        public ReplicatedBeforeReply(Scene scene) {
            this.scene = scene;
        }

        @Override
        public void onChange() {
            for (LiveNode liveNode : LiveNode.of(scene)) {
                int unsent = liveNode.node().inspector().unflushedBytes();
                if (unsent > 0 && liveNode.isRunning()) { // a paused node has not finished its iteration
                    throw new InvariantViolation(
                            NAME,
                            liveNode.name() + " ended an event-loop iteration with " + unsent
                                    + " bytes not yet sent to its replicas");
                }
            }
        }

        @Override
        public void onSample() {
            onChange();
        }
    }
}
