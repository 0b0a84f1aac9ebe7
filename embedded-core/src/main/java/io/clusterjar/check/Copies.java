package io.clusterjar.check;

import io.clusterjar.node.NodeInside;
import io.clusterjar.node.RedisNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Replication invariants. */
final class Copies {
    /** Minimum cluster time between data comparisons for one replica. */
    private static final long COMPARE_PERIOD_MS = 1_000;

    /** Longer period for samples, because a comparison reads all data. */
    private static final long COMPARE_DATA_PERIOD_MS = 10_000;

    private Copies() {}

    /** See {@link Invariants#replicaIsAPrefix}. */
    static final class Prefix implements Invariant.Watch {
        static final String NAME = "replica-is-a-prefix";

        private final Scene scene;
        private final Map<String, Long> comparedMs = new LinkedHashMap<>();

        Prefix(Scene scene) {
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
            List<Living> all = Living.of(scene);
            for (Living replica : all) {
                Living master = replica.node().masterLinkUp()
                        ? Living.at(all, replica.node().master())
                        : null;
                if (master != null
                        && master.node()
                                .inside()
                                .historyId()
                                .equals(replica.node().inside().historyId())) {
                    compare(replica, master, periodMs);
                }
            }
        }

        private void compare(Living replica, Living master, long periodMs) {
            long has = replica.node().offset();
            long most = master.node().offset();
            if (has > most) {
                throw new InvariantViolation(
                        NAME,
                        replica.name() + " is at offset " + has + ", ahead of its master " + master.name()
                                + ", which is at " + most);
            }
            Long last = comparedMs.get(replica.name());
            boolean due = last == null || scene.nowMs() - last >= periodMs;
            if (has == most && due) {
                comparedMs.put(replica.name(), scene.nowMs());
                if (!replica.node()
                        .inside()
                        .digest()
                        .equals(master.node().inside().digest())) {
                    throw new InvariantViolation(
                            NAME,
                            replica.name() + " and its master " + master.name() + " are both at offset " + has
                                    + ", but their data differs");
                }
            }
        }
    }

    /** See {@link Invariants#replicaExpiresNothing}. */
    static final class NoExpiry implements Invariant.Watch {
        static final String NAME = "replica-expires-nothing";

        private final Scene scene;
        private Map<RedisNode, Seen> seen = new LinkedHashMap<>();

        private record Seen(boolean replica, long expired) {}

        NoExpiry(Scene scene) {
            this.scene = scene;
        }

        @Override
        public void onChange() {
            Map<RedisNode, Seen> next = new LinkedHashMap<>();
            for (Living living : Living.of(scene)) {
                RedisNode node = living.node();
                NodeInside inside = node.inside();
                Seen before = seen.get(node);
                Seen now = new Seen(!node.isMaster(), inside.expiredKeys());
                if (before != null && before.replica() && now.replica() && now.expired() > before.expired()) {
                    throw new InvariantViolation(
                            NAME,
                            living.name() + ", a replica, expired " + (now.expired() - before.expired())
                                    + " keys by itself");
                }
                next.put(node, now);
            }
            seen = next;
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
    static final class Fed implements Invariant.Watch {
        static final String NAME = "replicas-are-fed-first";

        private final Scene scene;

        Fed(Scene scene) {
            this.scene = scene;
        }

        @Override
        public void onChange() {
            for (Living living : Living.of(scene)) {
                int unfed = living.node().inside().unfedBytes();
                if (unfed > 0 && living.runs()) { // a paused node has not finished its iteration
                    throw new InvariantViolation(
                            NAME,
                            living.name() + " ended an event-loop iteration with " + unfed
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
