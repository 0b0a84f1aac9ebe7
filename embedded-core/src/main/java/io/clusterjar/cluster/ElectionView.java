package io.clusterjar.cluster;

import io.clusterjar.config.Flaw;
import io.clusterjar.election.ElectionFacts;
import io.clusterjar.gossip.ClusterState;
import io.clusterjar.gossip.KnownNode;
import io.clusterjar.gossip.NodeFlag;

/** {@link ElectionFacts} backed by the cluster state. */
final class ElectionView implements ElectionFacts {
    private final ClusterState state;
    private final ClusterSettings settings;
    private final ClusterPorts ports;

    ElectionView(ClusterState state, ClusterSettings settings, ClusterPorts ports) {
        this.state = state;
        this.settings = settings;
        this.ports = ports;
    }

    @Override
    public boolean has(Flaw flaw) {
        return settings.has(flaw);
    }

    @Override
    public boolean isMaster() {
        return state.myself().isMaster();
    }

    @Override
    public boolean ownsSlots() {
        return state.myself().slots().count() > 0;
    }

    @Override
    public boolean hasMaster() {
        return state.myself().isReplica() && state.myself().master() != null;
    }

    @Override
    public boolean masterFailed() {
        KnownNode master = state.myself().master();
        return master != null && master.isFailed();
    }

    @Override
    public boolean masterOwnsSlots() {
        KnownNode master = state.myself().master();
        return master != null && master.slots().count() > 0;
    }

    @Override
    public int quorum() {
        return state.quorum();
    }

    @Override
    public int rank() {
        KnownNode myself = state.myself();
        KnownNode master = myself.master();
        int rank = 0;
        if (master != null && !has(Flaw.IGNORES_ITS_RANK)) {
            long offset = offset();
            for (KnownNode sibling : master.replicas()) {
                if (sibling != myself && !sibling.is(NodeFlag.NOFAILOVER) && sibling.offset() > offset) {
                    rank++;
                }
            }
        }
        return rank;
    }

    @Override
    public long offset() {
        return ports.replicationOffset();
    }

    @Override
    public long dataAgeMs() {
        return ports.masterSilenceMs();
    }

    @Override
    public long currentEpoch() {
        return state.currentEpoch();
    }

    @Override
    public long lastVoteEpoch() {
        return state.lastVoteEpoch();
    }

    @Override
    public long epochOfSlot(int slot) {
        KnownNode owner = state.owner(slot);
        return owner == null || state.unclaimed(slot) ? -1 : owner.configEpoch();
    }

    @Override
    public long nodeTimeoutMs() {
        return settings.nodeTimeoutMs();
    }

    @Override
    public int validityFactor() {
        return settings.validityFactor();
    }

    @Override
    public long pingPeriodMs() {
        return settings.replicaPingPeriodMs();
    }

    @Override
    public boolean noFailover() {
        return settings.replicaNoFailover();
    }
}
