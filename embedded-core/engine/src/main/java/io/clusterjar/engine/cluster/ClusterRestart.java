package io.clusterjar.engine.cluster;

import io.clusterjar.engine.cluster.gossip.ClusterState;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.slot.Slots;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A simultaneous restart of all nodes of a cluster, each with its own {@code nodes.conf} and possibly a new address.
 *
 * <p>Each node keeps its saved roles, slots, epochs and votes, and learns of missed changes by gossip, as in Redis.
 * Only addresses and failure flags are corrected beforehand, so that no node waits for a node timeout.
 */
public final class ClusterRestart {
    private final List<ClusterAgent> agents;
    private final Map<String, ClusterPlan.Member> byId = new LinkedHashMap<>();
    /** The current members by their saved bus address, which peers may associate with an older node ID. */
    private final Map<Address, ClusterPlan.Member> byFormerAddress = new LinkedHashMap<>();

    /**
     * Prepares the restart of nodes that have not started yet.
     *
     * @param members the current address of each agent, in the same order
     */
    public ClusterRestart(List<ClusterAgent> agents, List<ClusterPlan.Member> members) {
        this.agents = List.copyOf(agents);
        for (int i = 0; i < members.size(); i++) {
            byId.put(members.get(i).id(), members.get(i));
            byFormerAddress.put(addressOf(agents.get(i).state().myself()), members.get(i));
        }
    }

    /** Returns the bus address, because a node may lack either client port. */
    private static Address addressOf(KnownNode node) {
        return new Address(node.ip(), node.busPort());
    }

    /** Returns the size of the largest saved node table, or 0 if no node has ever been in a cluster. */
    public int savedClusterSize() {
        int largest = 0;
        for (ClusterAgent agent : agents) {
            int known = agent.state().nodes().size();
            if (known > 1 || !agent.state().myself().slots().isEmpty()) {
                largest = Math.max(largest, known);
            }
        }
        return largest;
    }

    /**
     * Corrects the saved state and selects each node's start mode.
     *
     * @return true if the cluster is complete: every node knows all others, and every slot has an owner
     */
    public boolean prepare() {
        int[] owners = owners();
        boolean complete = Arrays.stream(owners).allMatch(owner -> owner >= 0) && isFullMesh();
        boolean agreed = complete && allAgree();
        for (int i = 0; i < agents.size(); i++) {
            ClusterAgent agent = agents.get(i);
            agent.state().nodes().forEach(this::refreshNode);
            if (agreed) {
                agent.prepareRestart(ClusterAgent.StartMode.CONVERGED);
            } else {
                // A master that was failed over must learn of it before it serves.
                agent.prepareRestart(
                        isReplaced(i, owners) ? ClusterAgent.StartMode.NORMAL : ClusterAgent.StartMode.IMMEDIATE);
            }
        }
        return complete;
    }

    /** Returns, for each slot, the index of the agent that claims it with the greatest epoch, or -1. */
    private int[] owners() {
        int[] owners = new int[Slots.COUNT];
        Arrays.fill(owners, -1);
        for (int i = 0; i < agents.size(); i++) {
            KnownNode myself = agents.get(i).state().myself();
            SlotSet slots = myself.slots();
            for (int slot = slots.next(0); slot >= 0; slot = slots.next(slot + 1)) {
                int other = owners[slot];
                if (other < 0 || agents.get(other).state().myself().configEpoch() < myself.configEpoch()) {
                    owners[slot] = i;
                }
            }
        }
        return owners;
    }

    private boolean isReplaced(int index, int[] owners) {
        SlotSet slots = agents.get(index).state().myself().slots();
        for (int slot = slots.next(0); slot >= 0; slot = slots.next(slot + 1)) {
            if (owners[slot] != index) {
                return true;
            }
        }
        return false;
    }

    private boolean isFullMesh() {
        return agents.stream()
                .allMatch(agent ->
                        byId.keySet().stream().allMatch(id -> agent.state().lookup(id) != null));
    }

    /** Returns true if all nodes agree on the masters, their slots and their replicas. */
    private boolean allAgree() {
        return agents.stream()
                        .mapToLong(agent -> digest(agent.state()))
                        .distinct()
                        .count()
                == 1;
    }

    private static long digest(ClusterState state) {
        long digest = 0;
        for (KnownNode node : state.nodes()) {
            KnownNode master = node.master();
            long nodeHash = node.id().hashCode() * 31L
                    + (master == null ? 0 : master.id().hashCode());
            digest += (nodeHash * 31 + 1) * (node.slots().hashCode() * 31L + 1); // a sum is independent of node order
        }
        return digest;
    }

    private void refreshNode(KnownNode node) {
        ClusterPlan.Member member = byId.get(node.id());
        if (member != null) {
            setAddress(node, member);
            member.announced().applyTo(node);
            node.markAvailable();
            node.intern(member.identity(), member.shardId());
            return;
        }
        ClusterPlan.Member successor = byFormerAddress.get(addressOf(node));
        if (successor != null) {
            setAddress(node, successor);
        }
    }

    private static void setAddress(KnownNode node, ClusterPlan.Member member) {
        node.setAddress(member.address().host(), member.address().port(), member.tlsPort(), member.busPort());
    }
}
