package io.clusterjar.engine.cluster;

import io.clusterjar.engine.cluster.gossip.Announcement;
import io.clusterjar.engine.cluster.gossip.ClusterState;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.cluster.gossip.NodeIdentity;
import io.clusterjar.engine.cluster.gossip.NodeIds;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.slot.SlotSpan;
import io.clusterjar.engine.slot.Slots;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The layout of a new cluster, as {@code redis-cli --cluster create} would produce it. Slots are divided among the
 * masters, replicas are assigned round-robin, and config epochs start at 1.
 *
 * @param members all nodes, masters first
 * @param masters the number of masters
 */
public record ClusterPlan(List<Member> members, int masters) {
    /**
     * One node of the plan.
     *
     * @param identity the node ID and the IP address that peers see
     * @param shardId the node's own shard ID; a replica uses its master's instead
     * @param address the client address that peers see; the port is 0 for a TLS-only node
     * @param tlsPort the TLS client port, or 0
     * @param announced the other announced settings
     */
    public record Member(
            NodeIdentity identity, String shardId, Address address, int tlsPort, int busPort, Announcement announced) {
        /** Creates a member without TLS. */
        public Member(String id, String shardId, Address address, int busPort) {
            this(new NodeIdentity(id, address.host()), shardId, address, 0, busPort, Announcement.NONE);
        }

        public Member {
            String id = identity.id();
            if (!NodeIds.isValid(id) || !NodeIds.isValid(shardId)) {
                throw new IllegalArgumentException(
                        "id=" + id + " shardId=" + shardId + " must be 40 characters [a-z0-9]");
            }
        }

        public String id() {
            return identity.id();
        }

        /** Gives {@code agent} the client details that it would learn from this member's next ping. */
        void applyDetails(ClusterAgent agent) {
            KnownNode node = agent.state().lookup(id());
            if (node != null) {
                node.setClientDetails(announced.details().knownTo(agent.config().profile()));
            }
        }

        /** Appends the {@code nodes.conf} line without slots. {@code master} is null for a master. */
        void appendLine(StringBuilder text, boolean myself, @Nullable Member master, long epoch) {
            text.append(id()).append(' ').append(address).append('@').append(busPort);
            text.append(',').append(announced.hostname()).append(",tls-port=").append(tlsPort);
            if (!announced.nodename().isEmpty()) {
                text.append(",nodename=").append(announced.nodename());
            }
            text.append(",shard-id=");
            text.append(master == null ? shardId : master.shardId).append(' ');
            text.append(myself ? "myself," : "").append(master == null ? "master" : "slave");
            text.append(announced.noFailover() ? ",nofailover " : " ");
            text.append(master == null ? "-" : master.id());
            text.append(" 0 ").append(myself ? 0 : 1).append(' ').append(epoch).append(" connected");
        }
    }

    public ClusterPlan {
        members = List.copyOf(members);
        if (masters < 1 || masters > members.size()) {
            throw new IllegalArgumentException("masters=" + masters + " must be between 1 and " + members.size());
        }
    }

    /** Returns the index of the node's master, or -1 for a master. */
    public int masterOf(int index) {
        return index < masters ? -1 : (index - masters) % masters;
    }

    public boolean hasReplicas(int index) {
        return index < masters && index < members.size() - masters;
    }

    /** Makes the nodes in {@code state} share this plan's ID and address strings. */
    void intern(ClusterState state) {
        for (int i = 0; i < members.size(); i++) {
            KnownNode node = state.lookup(members.get(i).id());
            if (node != null) {
                Member shard = members.get(masterOf(i) < 0 ? i : masterOf(i));
                node.intern(members.get(i).identity, shard.shardId);
            }
        }
    }

    /** Returns the {@code nodes.conf} of the node at {@code index}. */
    public byte[] nodesFile(int index) {
        List<SlotSpan> ranges = Slots.distribute(masters);
        StringBuilder text = new StringBuilder(members.size() * 200);
        List<Integer> order = new ArrayList<>();
        order.add(index);
        for (int i = 0; i < members.size(); i++) {
            if (i != index) {
                order.add(i);
            }
        }
        for (int i : order) {
            int master = masterOf(i);
            members.get(i)
                    .appendLine(
                            text, i == index, master < 0 ? null : members.get(master), (master < 0 ? i : master) + 1);
            if (master < 0) {
                text.append(' ').append(ranges.get(i));
            }
            text.append('\n');
        }
        text.append("vars currentEpoch ").append(members.size()).append(" lastVoteEpoch 0\n");
        return text.toString().getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Applies the details of all members to the state of {@code agent}. */
    void applyDetails(ClusterAgent agent) {
        for (Member member : members()) {
            member.applyDetails(agent);
        }
    }
}
