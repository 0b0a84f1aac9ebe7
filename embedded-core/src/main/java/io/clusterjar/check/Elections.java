package io.clusterjar.check;

import io.clusterjar.net.Address;
import io.clusterjar.node.NodeInside;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Cluster election invariants. */
final class Elections {
    /** How long after its last step a manual failover may request votes regardless of rank. */
    static final long MANUAL_FAILOVER_MS = 10_000;

    private Elections() {}

    /** An invariant defined by a name and a watch factory. */
    record Simple(String name, Function<Scene, Invariant.Watch> watch) implements Invariant {
        @Override
        public Watch begin(Scene scene) {
            return watch.apply(scene);
        }

        @Override
        public String toString() {
            return name;
        }
    }

    private record Ballot(String node, long epoch) {}

    /** See {@link Invariants#oneVotePerEpoch}. Voters are identified by node ID. */
    static final class OneVote implements Invariant.Watch, ClusterListener {
        static final String NAME = "one-vote-per-epoch";

        private final Scene scene;
        private final Map<Ballot, String> votes = new LinkedHashMap<>();
        private final Map<String, Long> last = new LinkedHashMap<>();

        OneVote(Scene scene) {
            this.scene = scene;
            scene.listen(this);
        }

        @Override
        public void onVote(String voter, String candidateId, long epoch) {
            Living living = Living.named(scene, voter);
            if (living == null) {
                return;
            }
            String id = living.node().id();
            String former = votes.put(new Ballot(id, epoch), candidateId);
            if (former != null) {
                throw new InvariantViolation(
                        NAME,
                        voter + " voted twice in epoch " + epoch + ": for " + Living.nameOf(scene, former) + " and for "
                                + Living.nameOf(scene, candidateId));
            }
            last.merge(id, epoch, Math::max);
        }

        @Override
        public void onChange() {
            if (last.isEmpty()) {
                return;
            }
            for (Living living : Living.of(scene)) {
                Long voted = last.get(living.node().id());
                long known = living.node().inside().lastVoteEpoch();
                if (voted != null && known < voted) {
                    throw new InvariantViolation(
                            NAME,
                            living.name() + " lost its vote of epoch " + voted + "; its lastVoteEpoch is " + known);
                }
            }
        }
    }

    /**
     * Checks for one winner per epoch, with two exceptions that Redis also has. While a replaced master and its
     * successor both vote, candidates of different masters can both win; they claim different slots, and the epoch
     * collision is resolved later. Also, a winner that is immediately replaced by a master that it has marked as FAIL
     * counts its old votes again.
     */
    static final class OneWinner implements Invariant.Watch, ClusterListener {
        static final String NAME = "one-winner-per-epoch";

        private final Scene scene;
        private final Map<Long, Set<String>> voters = new LinkedHashMap<>();
        private final Map<Long, Map<String, @Nullable Address>> winners = new LinkedHashMap<>();

        OneWinner(Scene scene) {
            this.scene = scene;
            scene.listen(this);
        }

        @Override
        public void onVote(String voter, String candidateId, long epoch) {
            voters.computeIfAbsent(epoch, key -> new LinkedHashSet<>()).add(voter);
        }

        @Override
        public void onElected(String node, long epoch, int votes) {
            Living winner = Living.named(scene, node);
            if (winner == null) {
                return;
            }
            Address master = winner.node().master();
            Map<String, @Nullable Address> former = winners.computeIfAbsent(epoch, key -> new LinkedHashMap<>());
            int shards = winner.node().inside().slotOwners();
            boolean moreVotersThanShards = voters.getOrDefault(epoch, Set.of()).size() > shards;
            if (former.containsKey(node)) {
                return;
            }
            if (!former.isEmpty() && (!moreVotersThanShards || former.containsValue(master))) {
                throw new InvariantViolation(NAME, "epoch " + epoch + " elected " + former.keySet() + " and " + node);
            }
            former.put(node, master);
        }
    }

    /**
     * Checks that a winner has a majority. Votes from its previous election also count, as in Redis: a candidate resets
     * its count half a second before it takes a new epoch, and late votes can arrive in between.
     */
    static final class Majority implements Invariant.Watch, ClusterListener {
        static final String NAME = "majority-elects";

        private final Scene scene;
        private final Map<Ballot, Set<String>> voters = new LinkedHashMap<>();

        Majority(Scene scene) {
            this.scene = scene;
            scene.listen(this);
        }

        @Override
        public void onVote(String voter, String candidateId, long epoch) {
            Living living = Living.named(scene, voter);
            if (living == null) {
                return;
            }
            if (!living.node().isMaster() || living.node().ownSlots().isEmpty()) {
                throw new InvariantViolation(
                        NAME, voter + " voted in epoch " + epoch + ", but is not a master that owns slots");
            }
            voters.computeIfAbsent(new Ballot(candidateId, epoch), key -> new LinkedHashSet<>())
                    .add(living.node().id());
        }

        @Override
        public void onElected(String node, long epoch, int votes) {
            Living winner = Living.named(scene, node);
            if (winner == null) {
                return;
            }
            int owners = winner.node().inside().slotOwners();
            int given = given(winner.node().id(), epoch);
            int needed = owners / 2 + 1;
            if (Math.min(given, votes) < needed) {
                throw new InvariantViolation(
                        NAME,
                        node + " was elected in epoch " + epoch + " with " + votes + " votes counted and " + given
                                + " given; " + owners + " masters own slots, so the majority is " + needed);
            }
        }

        /** Counts a candidate's votes in an epoch and in the last earlier epoch in which it got any. */
        private int given(String candidateId, long epoch) {
            long former = -1;
            for (Ballot ballot : voters.keySet()) {
                if (ballot.node().equals(candidateId) && ballot.epoch() < epoch) {
                    former = Math.max(former, ballot.epoch());
                }
            }
            return voters.getOrDefault(new Ballot(candidateId, epoch), Set.of()).size()
                    + voters.getOrDefault(new Ballot(candidateId, former), Set.of())
                            .size();
        }
    }

    /** See {@link Invariants#freshestStandsFirst}. Manual failovers are exempt. */
    static final class Rank implements Invariant.Watch, ClusterListener {
        static final String NAME = "freshest-stands-first";

        private final Scene scene;
        private final Map<String, Long> byHand = new LinkedHashMap<>();

        Rank(Scene scene) {
            this.scene = scene;
            scene.listen(this);
        }

        @Override
        public void onEvent(String node, String event) {
            if (event.equals("manual-failover")) {
                byHand.put(node, scene.nowMs());
            }
        }

        @Override
        public void onElectionStarted(String node, long epoch, int rank) {
            Living candidate = Living.named(scene, node);
            Long manualMs = byHand.get(node);
            if (candidate == null || (manualMs != null && scene.nowMs() - manualMs < MANUAL_FAILOVER_MS)) {
                return;
            }
            NodeInside inside = candidate.node().inside();
            if (inside.siblingsAhead() > rank) {
                throw new InvariantViolation(
                        NAME,
                        node + " started an election in epoch " + epoch + " at offset "
                                + candidate.node().offset() + " with rank " + rank + ", but knows of "
                                + inside.siblingsAhead()
                                + " replicas with a higher offset");
            }
        }
    }
}
