package io.clusterjar.check;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.node.NodeInside;
import io.clusterjar.node.RedisNode;
import io.clusterjar.slot.SlotSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Slot and epoch invariants. */
final class Ownership {
    private Ownership() {}

    /** See {@link Invariants#oneOwnerPerEpoch}. */
    static final class OneOwner implements Invariant.Watch {
        static final String NAME = "one-owner-per-epoch";

        private final Scene scene;
        private final Map<Long, Map<String, SlotSet>> claims = new LinkedHashMap<>();
        /** Running nodes only, so that the data of stopped nodes can be garbage collected. */
        private Map<RedisNode, Seen> seen = new LinkedHashMap<>();

        private final Set<Long> takenEpochs = new LinkedHashSet<>();

        private final MovedSlots moved;

        private record Seen(long generation, long epoch) {}

        OneOwner(Scene scene) {
            this.scene = scene;
            this.moved = MovedSlots.of(scene);
        }

        @Override
        public void onChange() {
            List<Living> all = Living.of(scene);
            moved.look(all);
            Map<RedisNode, Seen> before = seen;
            seen = new LinkedHashMap<>();
            for (Living living : all) {
                RedisNode node = living.node();
                Seen now = new Seen(node.slotGeneration(), node.isMaster() ? node.configEpoch() : -1);
                seen.put(node, now);
                if (!now.equals(before.get(node)) && node.isMaster()) {
                    claim(living.name(), node);
                }
            }
        }

        private void claim(String name, RedisNode node) {
            if (node.inside().takenEpoch() == node.configEpoch()) {
                takenEpochs.add(node.configEpoch());
            }
            if (takenEpochs.contains(node.configEpoch())) {
                return;
            }
            SlotSet own = node.ownSlots();
            Map<String, SlotSet> claimants = claims.computeIfAbsent(node.configEpoch(), epoch -> new LinkedHashMap<>());
            for (Map.Entry<String, SlotSet> other : claimants.entrySet()) {
                int shared = other.getKey().equals(node.id()) ? -1 : firstShared(own, other.getValue());
                if (shared >= 0) {
                    throw new InvariantViolation(
                            NAME,
                            "slot " + shared + " is claimed with epoch " + node.configEpoch() + " by " + name
                                    + " and by " + Living.nameOf(scene, other.getKey()));
                }
            }
            claimants.computeIfAbsent(node.id(), id -> new SlotSet()).addAll(own);
        }

        private int firstShared(SlotSet a, SlotSet b) {
            for (int slot = a.next(0); slot >= 0; slot = a.next(slot + 1)) {
                if (b.get(slot) && !moved.has(slot)) {
                    return slot;
                }
            }
            return -1;
        }
    }

    /** See {@link Invariants#epochsNeverStepBack}. */
    static final class EpochsRise implements Invariant.Watch {
        static final String NAME = "epochs-never-step-back";

        private final Scene scene;
        /** Running nodes only, so that the data of stopped nodes can be garbage collected. */
        private Map<Life, Long> current = new LinkedHashMap<>();

        private final Map<String, Long> own = new LinkedHashMap<>();

        /** One incarnation of a node. A restart or a hard reset starts a new one. */
        private record Life(RedisNode process, String id) {}

        EpochsRise(Scene scene) {
            this.scene = scene;
        }

        @Override
        public void onChange() {
            Map<Life, Long> before = current;
            current = new LinkedHashMap<>();
            for (Living living : Living.of(scene)) {
                RedisNode node = living.node();
                Life life = new Life(node, node.id());
                current.put(life, node.currentEpoch());
                rise(living.name() + "'s currentEpoch", before.get(life), node.currentEpoch());
                if (node.isMaster()) {
                    rise(living.name() + "'s configEpoch", own.put(node.id(), node.configEpoch()), node.configEpoch());
                }
            }
        }

        private static void rise(String what, @Nullable Long before, long now) {
            if (before != null && now < before) {
                throw new InvariantViolation(NAME, what + " decreased from " + before + " to " + now);
            }
        }
    }

    /** See {@link Invariants#minorityDoesNotServe}. */
    static final class Minority implements Invariant.Watch {
        static final String NAME = "minority-does-not-serve";

        private final Scene scene;

        Minority(Scene scene) {
            this.scene = scene;
        }

        @Override
        public void onChange() {
            for (Living living : Living.of(scene)) {
                NodeInside inside = living.node().inside();
                if (!living.node().isMaster() || !inside.clusterOk()) {
                    continue;
                }
                int owners = inside.slotOwners();
                int reachable = inside.reachableSlotOwners();
                if (owners > 0 && reachable < owners / 2 + 1) {
                    throw new InvariantViolation(
                            NAME,
                            living.name() + " reports cluster_state:ok, but reaches only " + reachable + " of " + owners
                                    + " masters that own slots");
                }
            }
        }
    }

    /** See {@link Invariants#allAgreeAtTheEnd}. */
    static final class Agreement implements Invariant.Watch {
        static final String NAME = "all-agree-at-the-end";

        private final Scene scene;

        Agreement(Scene scene) {
            this.scene = scene;
        }

        @Override
        public void atEnd() {
            List<Living> all = Living.of(scene);
            Map<Long, String> epochs = new LinkedHashMap<>();
            Living first = null;
            for (Living living : all) {
                RedisNode node = living.node();
                if (first != null && node.slotMapDigest() != first.node().slotMapDigest()) {
                    throw new InvariantViolation(
                            NAME, living.name() + " and " + first.name() + " disagree about slot ownership");
                }
                first = first == null ? living : first;
                boolean claims = node.isMaster() && scene.deployment() instanceof EmbeddedCluster;
                String other = claims ? epochs.put(node.configEpoch(), living.name()) : null;
                if (other != null) {
                    throw new InvariantViolation(
                            NAME, other + " and " + living.name() + " both have epoch " + node.configEpoch());
                }
                Living master = Living.at(all, node.master());
                if (master != null
                        && !Objects.equals(
                                node.inside().digest(), master.node().inside().digest())) {
                    throw new InvariantViolation(
                            NAME, living.name() + " has different data from its master " + master.name());
                }
            }
        }
    }
}
