package io.clusterjar.check;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Replication invariants. */
final class ReplicationInvariants {
    /** Minimum cluster time between data comparisons for one replica. */
    private static final long COMPARE_PERIOD_MS = 1_000;

    /** Longer period for samples, because a comparison reads all data. */
    private static final long COMPARE_DATA_PERIOD_MS = 10_000;

    private ReplicationInvariants() {}

    /** See {@link Invariants#replicaIsAPrefix}. */
    static final class Prefix implements Invariant.Watch {
        static final String NAME = "replica-is-a-prefix";

        private final Scene scene;
        private final LiveNodeCache liveNodes;
        private final Map<String, Long> comparedMs = new LinkedHashMap<>();

        Prefix(Scene scene) {
            this.scene = scene;
            this.liveNodes = new LiveNodeCache(scene);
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
            List<LiveNode> all = liveNodes.get();
            for (LiveNode replica : all) {
                LiveNode master = replica.view().masterLinkUp()
                        ? LiveNode.findByAddress(all, replica.view().master())
                        : null;
                if (master != null
                        && master.node().replicationId().equals(replica.node().replicationId())) {
                    compare(replica, master, periodMs);
                }
            }
        }

        private void compare(LiveNode replica, LiveNode master, long periodMs) {
            long replicaOffset = replica.view().offset();
            long masterOffset = master.view().offset();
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
                if (!replica.inspector().fingerprint().equals(master.inspector().fingerprint())) {
                    throw new InvariantViolation(
                            NAME,
                            replica.name() + " and its master " + master.name() + " are both at offset " + replicaOffset
                                    + ", but their data differs");
                }
            }
        }
    }

    /** See {@link Invariants#replicaExpiresNothing}. */
    static final class NoExpiry implements Invariant.Watch {
        static final String NAME = "replica-expires-nothing";

        private static final long NOT_A_REPLICA = -1;

        private final LiveNodeCache liveNodes;
        /** The live nodes at the previous check. */
        private List<LiveNode> nodes = List.of();
        /** For each of them, the number of keys that it had expired, or {@link #NOT_A_REPLICA}. */
        private long[] expired = {};

        NoExpiry(Scene scene) {
            this.liveNodes = new LiveNodeCache(scene);
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // the cache returns the same list until the nodes change
        public void onChange() {
            List<LiveNode> current = liveNodes.get();
            if (current != nodes) {
                expired = current.stream().mapToLong(this::previousCount).toArray();
                nodes = current;
            }
            for (int i = 0; i < expired.length; i++) {
                LiveNode liveNode = nodes.get(i);
                long now = liveNode.view().isMaster()
                        ? NOT_A_REPLICA
                        : liveNode.inspector().expiredKeys();
                if (expired[i] != NOT_A_REPLICA && now > expired[i]) {
                    throw new InvariantViolation(
                            NAME, liveNode.name() + ", a replica, expired " + (now - expired[i]) + " keys by itself");
                }
                expired[i] = now;
            }
        }

        private long previousCount(LiveNode liveNode) {
            for (int i = 0; i < expired.length; i++) {
                if (nodes.get(i).node() == liveNode.node()) {
                    return expired[i];
                }
            }
            return NOT_A_REPLICA;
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

    /** See {@link Invariants#replicasAreFedFirst}. */
    static final class ReplicatedBeforeReply implements Invariant.Watch {
        static final String NAME = "replicas-are-fed-first";

        private final LiveNodeCache liveNodes;

        ReplicatedBeforeReply(Scene scene) {
            this.liveNodes = new LiveNodeCache(scene);
        }

        @Override
        public void onChange() {
            for (LiveNode liveNode : liveNodes.get()) {
                int unsent = liveNode.inspector().unflushedBytes();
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
