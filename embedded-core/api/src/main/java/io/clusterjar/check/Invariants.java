package io.clusterjar.check;

import io.clusterjar.access.Handles;
import io.clusterjar.internal.check.LostWritesCheck;
import io.clusterjar.internal.deployment.Deployment;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/**
 * The built-in invariants of Redis Cluster, replication and Sentinel. Each is cheap enough to check in every run.
 *
 * <pre>{@code
 * Simulation.of(spec).faults(FaultMix.standard()).invariants(Invariants.all()).seeds("1..2000").run().assertPassed();
 * }</pre>
 *
 * @since 0.1.0
 */
public final class Invariants {
    private Invariants() {}

    /** An invariant defined by a name and a watch factory. */
    private record Named(String name, Function<Scene, Invariant.Watch> watch) implements Invariant {
        @Override
        public Watch begin(Scene scene) {
            return watch.apply(scene);
        }

        @Override
        public String toString() {
            return name;
        }
    }

    /**
     * {@return the eleven cluster and replication invariants} This excludes {@link #ofSentinels} and
     * {@link #lostWritesAreExcused}.
     */
    public static List<Invariant> all() {
        return List.of(
                oneVotePerEpoch(),
                oneWinnerPerEpoch(),
                majorityElects(),
                replicasRankByOffset(),
                oneOwnerPerEpoch(),
                epochsNeverStepBack(),
                minorityDoesNotServe(),
                replicaIsAPrefix(),
                replicaExpiresNothing(),
                replicasAreFedFirst(),
                allAgreeAtTheEnd());
    }

    /**
     * {@return the six Sentinel invariants} The replication invariants of {@link #all} also apply to the Redis nodes of
     * a Sentinel deployment, but are not included.
     */
    public static List<Invariant> ofSentinels() {
        return List.of(
                oneLeaderVotePerEpoch(),
                oneLeaderPerEpoch(),
                onePromotionPerEpoch(),
                noFailoverIsOvertaken(),
                configurationsNeverStepBack(),
                sentinelsAgreeAtTheEnd());
    }

    /** {@return the invariant that a sentinel votes for one leader per master and epoch, even across restarts} */
    public static Invariant oneLeaderVotePerEpoch() {
        return new Named(SentinelInvariants.OneVote.NAME, SentinelInvariants.OneVote::new);
    }

    /** {@return the invariant that a failover has at most one leader per epoch} Forced failovers are exempt. */
    public static Invariant oneLeaderPerEpoch() {
        return new Named(SentinelInvariants.OneLeader.NAME, SentinelInvariants.OneLeader::new);
    }

    /** {@return the invariant that sentinels promote at most one replica per epoch} Forced failovers are exempt. */
    public static Invariant onePromotionPerEpoch() {
        return new Named(SentinelInvariants.OnePromotion.NAME, SentinelInvariants.OnePromotion::new);
    }

    /**
     * {@return the invariant that no sentinel completes a failover that a newer one has superseded}
     *
     * <p>Redis itself can violate this if two failovers start within seconds. A sentinel that learns of the newer epoch
     * continues its own failover, and announces its own choice with that epoch. The sentinels then disagree about the
     * master until the next failover, and each group demotes the other's master for about 30 seconds. Omit the
     * invariant to observe that.
     */
    public static Invariant noFailoverIsOvertaken() {
        return new Named(SentinelInvariants.NoneSuperseded.NAME, SentinelInvariants.NoneSuperseded::new);
    }

    /** {@return the invariant that a sentinel's configuration epoch only increases, even across restarts} */
    public static Invariant configurationsNeverStepBack() {
        return new Named(SentinelInvariants.MonotonicConfigEpochs.NAME, SentinelInvariants.MonotonicConfigEpochs::new);
    }

    /** {@return the invariant that all sentinels name the same master after healing, and that this node is a master} */
    public static Invariant sentinelsAgreeAtTheEnd() {
        return new Named(SentinelInvariants.Agreement.NAME, SentinelInvariants.Agreement::new);
    }

    /** {@return the invariant that a master votes at most once per epoch, even across restarts} */
    public static Invariant oneVotePerEpoch() {
        return new Named(ElectionInvariants.OneVote.NAME, ElectionInvariants.OneVote::new);
    }

    /**
     * {@return the invariant that at most one replica is elected per epoch} As in Redis, replicas of different masters
     * may both win while a replaced master and its successor both vote.
     */
    public static Invariant oneWinnerPerEpoch() {
        return new Named(ElectionInvariants.OneWinner.NAME, ElectionInvariants.OneWinner::new);
    }

    /** {@return the invariant that an elected replica has the votes of a majority of the masters that own slots} */
    public static Invariant majorityElects() {
        return new Named(ElectionInvariants.Majority.NAME, ElectionInvariants.Majority::new);
    }

    /**
     * {@return the invariant that a replica ranks itself behind the replicas that it knows to have a higher offset} Its
     * name in reports is {@code freshest-stands-first}.
     *
     * @since 0.1.0
     */
    public static Invariant replicasRankByOffset() {
        return new Named(ElectionInvariants.Rank.NAME, ElectionInvariants.Rank::new);
    }

    /**
     * {@return the invariant that no two nodes claim a slot with the same epoch} Migrated slots and epochs taken
     * without an election, as by {@code CLUSTER FAILOVER TAKEOVER}, are exempt.
     */
    public static Invariant oneOwnerPerEpoch() {
        return new Named(OwnershipInvariants.OneOwner.NAME, OwnershipInvariants.OneOwner::new);
    }

    /**
     * {@return the invariant that epochs never decrease} This applies to {@code currentEpoch} while a node runs, and to
     * a master's {@code configEpoch} also across restarts.
     */
    public static Invariant epochsNeverStepBack() {
        return new Named(OwnershipInvariants.MonotonicEpochs.NAME, OwnershipInvariants.MonotonicEpochs::new);
    }

    /**
     * {@return the invariant that a master reports {@code cluster_state:fail} if it cannot reach a majority of masters}
     */
    public static Invariant minorityDoesNotServe() {
        return new Named(OwnershipInvariants.Minority.NAME, OwnershipInvariants.Minority::new);
    }

    /**
     * {@return the invariant that a replica is never ahead of its master, and has the same data at the same offset}
     * Only nodes with the same replication ID are compared.
     */
    public static Invariant replicaIsAPrefix() {
        return new Named(ReplicationInvariants.Prefix.NAME, ReplicationInvariants.Prefix::new);
    }

    /** {@return the invariant that a replica never expires a key itself} */
    public static Invariant replicaExpiresNothing() {
        return new Named(ReplicationInvariants.NoExpiry.NAME, ReplicationInvariants.NoExpiry::new);
    }

    /** {@return the invariant that a write is sent to the replicas before it is acknowledged to the client} */
    public static Invariant replicasAreFedFirst() {
        return new Named(
                ReplicationInvariants.ReplicatedBeforeReply.NAME, ReplicationInvariants.ReplicatedBeforeReply::new);
    }

    /**
     * {@return the invariant that slot maps match, epochs are distinct and replicas have their masters' data at the
     * end}
     */
    public static Invariant allAgreeAtTheEnd() {
        return new Named(OwnershipInvariants.Agreement.NAME, OwnershipInvariants.Agreement::new);
    }

    /**
     * Returns the invariant that acknowledged writes are lost only where a contract permits it.
     *
     * <p>The workload must record its writes in {@link Scene#history}. Values, members and elements must be unique
     * within a key. Every key is read at the end of the run. A missing write is a violation unless the replication
     * history shows what discarded it, and the rules of {@link LossChecker} permit that. The history covers the last
     * 64 MB of writes, about 800,000. An older write is judged by its {@link Receipt}, and is a violation without one.
     * Its loss is also excused by any later restart of its master, or by a later failover or restart of a node that has
     * migrated its slot.
     *
     * @param contract the permitted losses
     * @return the invariant
     */
    public static Invariant lostWritesAreExcused(LossContract contract) {
        Objects.requireNonNull(contract, "contract");
        return new Named(LostWritesCheck.NAME, scene -> {
            Deployment deployment = Handles.deployment(scene.deployment());
            long startNs = LostWritesCheck.startNsOf(deployment, scene::nowMs);
            LostWritesCheck check = new LostWritesCheck(deployment, scene.history(), startNs, contract);
            return new Invariant.Watch() {
                @Override
                public void atEnd() {
                    Verdict verdict = scene.history()
                            .requireSeen(
                                    "The invariant " + LostWritesCheck.NAME,
                                    LossChecker::canBeLost,
                                    check.report().verdict());
                    if (!verdict.isPass()) {
                        throw new InvariantViolation(LostWritesCheck.NAME, verdict.explanation());
                    }
                }
            };
        });
    }
}
