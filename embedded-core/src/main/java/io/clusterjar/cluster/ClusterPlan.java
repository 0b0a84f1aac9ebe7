package io.clusterjar.cluster;

import io.clusterjar.gossip.Announcement;
import io.clusterjar.gossip.ClusterState;
import io.clusterjar.gossip.Identity;
import io.clusterjar.gossip.Ids;
import io.clusterjar.gossip.KnownNode;
import io.clusterjar.net.Address;
import io.clusterjar.slot.SlotSpan;
import io.clusterjar.slot.Slots;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a new cluster shall look like, as {@code redis-cli --cluster create} would end: masters first with the slots
 * shared out, then replicas in turn, epochs counted from 1.
 *
 * @param members all nodes, masters first
 * @param masters how many of them are masters
 */
public record ClusterPlan(List<Member> members, int masters) {
    /**
     * One node of the plan.
     *
     * @param identity its id, see {@link ClusterAgent#id()}, and the address that other nodes see
     * @param shardId its shard before it became a replica
     * @param address where clients reach it, as other nodes see it; its port is 0 when they all use TLS
     * @param tlsPort where clients reach it that use TLS, or 0
     * @param busPort its bus port
     * @param announced its other announced settings
     */
    public record Member(
            Identity identity, String shardId, Address address, int tlsPort, int busPort, Announcement announced) {
        /** A node of that id, without TLS. */
        public Member(String id, String shardId, Address address, int busPort) {
            this(new Identity(id, address.host()), shardId, address, 0, busPort, Announcement.NONE);
        }

        /** Checks the ids. */
        public Member {
            String id = identity.id();
            if (!Ids.valid(id) || !Ids.valid(shardId)) {
                throw new IllegalArgumentException(
                        "id=" + id + " shardId=" + shardId + " must be 40 characters [a-z0-9]");
            }
        }

        /** Its id. */
        public String id() {
            return identity.id();
        }

        /** Appends its line of a nodes.conf, which slots may follow; {@code master} is null when it is one. */
        void line(StringBuilder text, boolean myself, @Nullable Member master, long epoch) {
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

    /** Checks that every replica gets a master. */
    public ClusterPlan {
        members = List.copyOf(members);
        if (masters < 1 || masters > members.size()) {
            throw new IllegalArgumentException("masters=" + masters + " must be between 1 and " + members.size());
        }
    }

    /** The index of the node that {@code index} replicates; -1 for masters. */
    public int masterOf(int index) {
        return index < masters ? -1 : (index - masters) % masters;
    }

    /** Whether the node at {@code index} is a master with replicas. */
    public boolean hasReplicas(int index) {
        return index < masters && index < members.size() - masters;
    }

    /** Lets every node of {@code state} keep the plan's own texts of ids and addresses. */
    void share(ClusterState state) {
        for (int i = 0; i < members.size(); i++) {
            KnownNode node = state.lookup(members.get(i).id());
            if (node != null) {
                Member shard = members.get(masterOf(i) < 0 ? i : masterOf(i));
                node.share(members.get(i).identity, shard.shardId);
            }
        }
    }

    /** The nodes.conf of the node at {@code index}. */
    public byte[] nodesFile(int index) {
        List<SlotSpan> shares = Slots.shareOut(masters);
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
                    .line(text, i == index, master < 0 ? null : members.get(master), (master < 0 ? i : master) + 1);
            if (master < 0) {
                text.append(' ').append(shares.get(i));
            }
            text.append('\n');
        }
        text.append("vars currentEpoch ").append(members.size()).append(" lastVoteEpoch 0\n");
        return text.toString().getBytes(StandardCharsets.ISO_8859_1);
    }
}
