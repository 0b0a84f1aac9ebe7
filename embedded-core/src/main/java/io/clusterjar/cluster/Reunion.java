package io.clusterjar.cluster;

import io.clusterjar.gossip.ClusterState;
import io.clusterjar.gossip.KnownNode;
import io.clusterjar.net.Address;
import io.clusterjar.slot.SlotSet;
import io.clusterjar.slot.Slots;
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
public final class Reunion {
    private final List<ClusterAgent> agents;
    private final Map<String, ClusterPlan.Member> byId = new LinkedHashMap<>();
    /** The current members by their saved bus address, which peers may associate with an older node ID. */
    private final Map<Address, ClusterPlan.Member> byFormerAddress = new LinkedHashMap<>();

    /**
     * Prepares the restart of nodes that have not started yet.
     *
     * @param members the current address of each agent, in the same order
     */
    public Reunion(List<ClusterAgent> agents, List<ClusterPlan.Member> members) {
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
    public int remembered() {
        int most = 0;
        for (ClusterAgent agent : agents) {
            int known = agent.state().nodes().size();
            if (known > 1 || !agent.state().myself().slots().isEmpty()) {
                most = Math.max(most, known);
            }
        }
        return most;
    }

    /**
     * Corrects the saved state and selects each node's start mode.
     *
     * @return true if the cluster is complete: every node knows all others, and every slot has an owner
     */
    public boolean begin() {
        int[] owners = owners();
        boolean whole = Arrays.stream(owners).allMatch(owner -> owner >= 0) && allKnowAll();
        boolean agreed = whole && allAgree();
        for (int i = 0; i < agents.size(); i++) {
            ClusterAgent agent = agents.get(i);
            agent.state().nodes().forEach(this::find);
            if (agreed) {
                agent.goOn(ClusterAgent.Beginning.ACQUAINTED);
            } else {
                // A master that was failed over must learn of it before it serves.
                agent.goOn(isReplaced(i, owners) ? ClusterAgent.Beginning.ALONE : ClusterAgent.Beginning.EXPECTED);
            }
        }
        return whole;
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

    private boolean allKnowAll() {
        return agents.stream().allMatch(agent -> byId.keySet().stream()
                .allMatch(id -> agent.state().lookup(id) != null));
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
            long one = node.id().hashCode() * 31L
                    + (master == null ? 0 : master.id().hashCode());
            digest += (one * 31 + 1) * (node.slots().hashCode() * 31L + 1); // a sum is independent of node order
        }
        return digest;
    }

    private void find(KnownNode node) {
        ClusterPlan.Member member = byId.get(node.id());
        if (member != null) {
            isAt(node, member);
            member.announced().applyTo(node);
            node.isBack();
            node.share(member.identity(), member.shardId());
            return;
        }
        ClusterPlan.Member successor = byFormerAddress.get(addressOf(node));
        if (successor != null) {
            isAt(node, successor);
        }
    }

    private static void isAt(KnownNode node, ClusterPlan.Member member) {
        node.isAt(member.address().host(), member.address().port(), member.tlsPort(), member.busPort());
    }
}
