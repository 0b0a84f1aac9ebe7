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
 * Nodes that have been a cluster and all begin again at once, each with its own nodes.conf, perhaps at other addresses.
 *
 * <p>Each goes on with what it remembers: roles, slots, epochs, votes. What one of them slept through it hears from the
 * others, as in Redis; only what all can see to be out of date is put right before: where they are, and that none of
 * them has failed. So nobody waits for a node time-out.
 */
public final class Reunion {
    private final List<ClusterAgent> agents;
    private final Map<String, ClusterPlan.Member> byId = new LinkedHashMap<>();
    /** Who is now where somebody was before, whose id may have been another. */
    private final Map<Address, ClusterPlan.Member> byFormerAddress = new LinkedHashMap<>();

    /**
     * Nodes that have not started yet.
     *
     * @param agents their parts in the cluster
     * @param members where each of them is now, in the same order
     */
    public Reunion(List<ClusterAgent> agents, List<ClusterPlan.Member> members) {
        this.agents = List.copyOf(agents);
        for (int i = 0; i < members.size(); i++) {
            byId.put(members.get(i).id(), members.get(i));
            byFormerAddress.put(addressOf(agents.get(i).state().myself()), members.get(i));
        }
    }

    /** Of its bus, which every node has. */
    private static Address addressOf(KnownNode node) {
        return new Address(node.ip(), node.busPort());
    }

    /** How many nodes the one knows that knows most, itself included; 0 when none of them has ever had a cluster. */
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
     * Lets them go on, as soon as they start.
     *
     * @return whether they are a whole cluster: each knows all others, and one of them owns each slot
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
                // One that was replaced meanwhile must not serve before it has heard of it.
                agent.goOn(isReplaced(i, owners) ? ClusterAgent.Beginning.ALONE : ClusterAgent.Beginning.EXPECTED);
            }
        }
        return whole;
    }

    /** Which agent has the newest claim to each slot, -1 for none. */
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

    /** Whether all see the same masters with the same slots and replicas. */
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
            digest += (one * 31 + 1) * (node.slots().hashCode() * 31L + 1); // whatever the order of nodes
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
