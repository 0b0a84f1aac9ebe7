package io.clusterjar.check;

import io.clusterjar.engine.node.NodeInspector;
import io.clusterjar.engine.port.net.Address;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Cluster election invariants. */
final class ElectionInvariants {
    /** How long after its last step a manual failover may request votes regardless of rank. */
    private static final long MANUAL_FAILOVER_MS = 10_000;

    private ElectionInvariants() {}

    private record Ballot(String node, long epoch) {}

    /** See {@link Invariants#oneVotePerEpoch}. Voters are identified by node ID. */
    static final class OneVote implements Invariant.Watch, ClusterListener {
        static final String NAME = "one-vote-per-epoch";

        private final Scene scene;
        private final Map<Ballot, String> votes = new LinkedHashMap<>();
        private final Map<String, Long> lastVoteEpochs = new LinkedHashMap<>();

        OneVote(Scene scene) {
            this.scene = scene;
            scene.listen(this);
        }

        @Override
        public void onVote(String voter, String candidateId, long epoch) {
            LiveNode liveNode = LiveNode.findByName(scene, voter);
            if (liveNode == null) {
                return;
            }
            String id = liveNode.view().id();
            String previous = votes.put(new Ballot(id, epoch), candidateId);
            if (previous != null) {
                throw new InvariantViolation(
                        NAME,
                        voter + " voted twice in epoch " + epoch + ": for " + LiveNode.nameOf(scene, previous)
                                + " and for " + LiveNode.nameOf(scene, candidateId));
            }
            lastVoteEpochs.merge(id, epoch, Math::max);
        }

        @Override
        public void onChange() {
            if (lastVoteEpochs.isEmpty()) {
                return;
            }
            for (LiveNode liveNode : LiveNode.of(scene)) {
                Long voted = lastVoteEpochs.get(liveNode.view().id());
                long lastVoteEpoch = liveNode.inspector().lastVoteEpoch();
                if (voted != null && lastVoteEpoch < voted) {
                    throw new InvariantViolation(
                            NAME,
                            liveNode.name() + " lost its vote of epoch " + voted + "; its lastVoteEpoch is "
                                    + lastVoteEpoch);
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
            voters.computeIfAbsent(epoch, _ -> new LinkedHashSet<>()).add(voter);
        }

        @Override
        public void onElected(String node, long epoch, int votes) {
            LiveNode winner = LiveNode.findByName(scene, node);
            if (winner == null) {
                return;
            }
            Address master = winner.view().master();
            Map<String, @Nullable Address> previous = winners.computeIfAbsent(epoch, _ -> new LinkedHashMap<>());
            int shards = winner.inspector().slotOwners();
            boolean moreVotersThanShards = voters.getOrDefault(epoch, Set.of()).size() > shards;
            if (previous.containsKey(node)) {
                return;
            }
            if (!previous.isEmpty() && (!moreVotersThanShards || previous.containsValue(master))) {
                throw new InvariantViolation(NAME, "epoch " + epoch + " elected " + previous.keySet() + " and " + node);
            }
            previous.put(node, master);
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
            LiveNode liveNode = LiveNode.findByName(scene, voter);
            if (liveNode == null) {
                return;
            }
            if (!liveNode.view().isMaster() || liveNode.view().ownSlots().isEmpty()) {
                throw new InvariantViolation(
                        NAME, voter + " voted in epoch " + epoch + ", but is not a master that owns slots");
            }
            voters.computeIfAbsent(new Ballot(candidateId, epoch), _ -> new LinkedHashSet<>())
                    .add(liveNode.view().id());
        }

        @Override
        public void onElected(String node, long epoch, int votes) {
            LiveNode winner = LiveNode.findByName(scene, node);
            if (winner == null) {
                return;
            }
            int owners = winner.inspector().slotOwners();
            int granted = countVotes(winner.view().id(), epoch);
            int quorum = owners / 2 + 1;
            if (Math.min(granted, votes) < quorum) {
                throw new InvariantViolation(
                        NAME,
                        node + " was elected in epoch " + epoch + " with " + votes + " votes counted and " + granted
                                + " given; " + owners + " masters own slots, so the majority is " + quorum);
            }
        }

        /** Counts a candidate's votes in an epoch and in the last earlier epoch in which it got any. */
        private int countVotes(String candidateId, long epoch) {
            long previous = -1;
            for (Ballot ballot : voters.keySet()) {
                if (ballot.node().equals(candidateId) && ballot.epoch() < epoch) {
                    previous = Math.max(previous, ballot.epoch());
                }
            }
            return voters.getOrDefault(new Ballot(candidateId, epoch), Set.of()).size()
                    + voters.getOrDefault(new Ballot(candidateId, previous), Set.of())
                            .size();
        }
    }

    /** See {@link Invariants#replicasRankByOffset}. Manual failovers are exempt. */
    static final class Rank implements Invariant.Watch, ClusterListener {
        static final String NAME = "freshest-stands-first";

        private final Scene scene;
        private final Map<String, Long> manualFailoverMs = new LinkedHashMap<>();

        Rank(Scene scene) {
            this.scene = scene;
            scene.listen(this);
        }

        @Override
        public void onEvent(String node, String event) {
            if (event.equals("manual-failover")) {
                manualFailoverMs.put(node, scene.nowMs());
            }
        }

        @Override
        public void onElectionStarted(String node, long epoch, int rank) {
            LiveNode candidate = LiveNode.findByName(scene, node);
            Long manualMs = manualFailoverMs.get(node);
            if (candidate == null || (manualMs != null && scene.nowMs() - manualMs < MANUAL_FAILOVER_MS)) {
                return;
            }
            NodeInspector inspector = candidate.inspector();
            if (inspector.siblingsAhead() > rank) {
                throw new InvariantViolation(
                        NAME,
                        node + " started an election in epoch " + epoch + " at offset "
                                + candidate.view().offset() + " with rank " + rank + ", but knows of "
                                + inspector.siblingsAhead()
                                + " replicas with a higher offset");
            }
        }
    }
}
