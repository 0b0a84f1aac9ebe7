package io.clusterjar.check;

import io.clusterjar.engine.node.NodeInspector;
import io.clusterjar.engine.node.NodeView;
import io.clusterjar.engine.node.RedisNode;
import io.clusterjar.engine.slot.SlotSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Slot and epoch invariants. */
final class OwnershipInvariants {
    private OwnershipInvariants() {}

    /** See {@link Invariants#oneOwnerPerEpoch}. */
    static final class OneOwner implements Invariant.Watch {
        static final String NAME = "one-owner-per-epoch";

        private final Scene scene;
        private final Map<Long, Map<String, SlotSet>> claims = new LinkedHashMap<>();
        /** Running nodes only, so that the data of stopped nodes can be garbage collected. */
        private Map<RedisNode, Snapshot> snapshots = new LinkedHashMap<>();

        private final Set<Long> bumpedEpochs = new LinkedHashSet<>();

        /** The slots that have been migrating. Their target takes an epoch without an election. */
        private final SlotSet migrated = new SlotSet();

        private record Snapshot(long generation, long epoch) {
            boolean matches(@Nullable Snapshot other) {
                return other != null && generation == other.generation && epoch == other.epoch;
            }
        }

        OneOwner(Scene scene) {
            this.scene = scene;
        }

        @Override
        public void onChange() {
            List<LiveNode> all = LiveNode.of(scene);
            for (LiveNode liveNode : all) {
                if (liveNode.node().hasOpenSlots()) {
                    migrated.addAll(liveNode.inspector().openSlots());
                }
            }
            Map<RedisNode, Snapshot> before = snapshots;
            snapshots = new LinkedHashMap<>();
            for (LiveNode liveNode : all) {
                RedisNode node = liveNode.node();
                NodeView view = node.view();
                Snapshot now = new Snapshot(view.slotGeneration(), view.isMaster() ? view.configEpoch() : -1);
                snapshots.put(node, now);
                if (!now.matches(before.get(node)) && node.view().isMaster()) {
                    claim(liveNode.name(), node);
                }
            }
        }

        private void claim(String name, RedisNode node) {
            long epoch = node.view().configEpoch();
            if (node.inspector().bumpedEpoch() == epoch) {
                bumpedEpochs.add(epoch);
            }
            if (bumpedEpochs.contains(epoch)) {
                return;
            }
            SlotSet own = node.view().ownSlots();
            Map<String, SlotSet> claimants = claims.computeIfAbsent(epoch, _ -> new LinkedHashMap<>());
            for (Map.Entry<String, SlotSet> other : claimants.entrySet()) {
                int shared = other.getKey().equals(node.view().id()) ? -1 : firstShared(own, other.getValue());
                if (shared >= 0) {
                    throw new InvariantViolation(
                            NAME,
                            "slot " + shared + " is claimed with epoch "
                                    + epoch + " by " + name + " and by "
                                    + LiveNode.nameOf(scene, other.getKey()));
                }
            }
            claimants.computeIfAbsent(node.view().id(), _ -> new SlotSet()).addAll(own);
        }

        private int firstShared(SlotSet a, SlotSet b) {
            for (int slot = a.next(0); slot >= 0; slot = a.next(slot + 1)) {
                if (b.get(slot) && !migrated.get(slot)) {
                    return slot;
                }
            }
            return -1;
        }
    }

    /** See {@link Invariants#epochsNeverStepBack}. */
    static final class MonotonicEpochs implements Invariant.Watch {
        static final String NAME = "epochs-never-step-back";

        private final Scene scene;
        /** Running nodes only, so that the data of stopped nodes can be garbage collected. */
        private Map<RedisNode, CurrentEpoch> currentEpochs = new LinkedHashMap<>();

        private final Map<String, Long> configEpochs = new LinkedHashMap<>();

        /** The epoch of one process. A hard reset changes the ID, and may lower the epoch. */
        private record CurrentEpoch(String id, long epoch) {}

        MonotonicEpochs(Scene scene) {
            this.scene = scene;
        }

        @Override
        public void onChange() {
            Map<RedisNode, CurrentEpoch> before = currentEpochs;
            currentEpochs = new LinkedHashMap<>();
            for (LiveNode liveNode : LiveNode.of(scene)) {
                NodeView view = liveNode.view();
                currentEpochs.put(liveNode.node(), new CurrentEpoch(view.id(), view.currentEpoch()));
                CurrentEpoch last = before.get(liveNode.node());
                if (last != null && last.id().equals(view.id())) {
                    requireMonotonic(liveNode, "currentEpoch", last.epoch(), view.currentEpoch());
                }
                if (view.isMaster()) {
                    Long previous = configEpochs.put(view.id(), view.configEpoch());
                    requireMonotonic(liveNode, "configEpoch", previous, view.configEpoch());
                }
            }
        }

        private static void requireMonotonic(LiveNode node, String epoch, @Nullable Long before, long now) {
            if (before != null && now < before) {
                throw new InvariantViolation(
                        NAME, node.name() + "'s " + epoch + " decreased from " + before + " to " + now);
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
            for (LiveNode liveNode : LiveNode.of(scene)) {
                NodeInspector inspector = liveNode.inspector();
                if (!liveNode.view().isMaster() || !inspector.clusterOk()) {
                    continue;
                }
                int owners = inspector.slotOwners();
                int reachable = inspector.reachableSlotOwners();
                if (owners > 0 && reachable < owners / 2 + 1) {
                    throw new InvariantViolation(
                            NAME,
                            liveNode.name() + " reports cluster_state:ok, but reaches only " + reachable + " of "
                                    + owners + " masters that own slots");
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
            List<LiveNode> all = LiveNode.of(scene);
            Map<Long, String> epochs = new LinkedHashMap<>();
            LiveNode first = null;
            for (LiveNode liveNode : all) {
                RedisNode node = liveNode.node();
                if (first != null && node.slotMapDigest() != first.node().slotMapDigest()) {
                    throw new InvariantViolation(
                            NAME, liveNode.name() + " and " + first.name() + " disagree about slot ownership");
                }
                first = first == null ? liveNode : first;
                boolean claims = node.view().isMaster()
                        && LiveNode.deploymentOf(scene).topology().isCluster();
                String other = claims ? epochs.put(node.view().configEpoch(), liveNode.name()) : null;
                if (other != null) {
                    throw new InvariantViolation(
                            NAME,
                            other + " and " + liveNode.name() + " both have epoch "
                                    + node.view().configEpoch());
                }
                LiveNode master = LiveNode.findByAddress(all, node.view().master());
                if (master != null
                        && !Objects.equals(
                                node.inspector().fingerprint(),
                                master.inspector().fingerprint())) {
                    throw new InvariantViolation(
                            NAME, liveNode.name() + " has different data from its master " + master.name());
                }
            }
        }
    }
}
