package io.clusterjar.engine.cluster.gossip;

import io.clusterjar.engine.slot.SlotSet;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A cluster bus packet: the common header and the payload fields of all types. Only the fields of its own type are
 * meaningful. Read-only once built.
 */
public final class BusPacket {
    /** The sender is a master that has paused writes for a manual failover. */
    public static final int PAUSED = 1;
    /** The vote is requested although the master is not marked as FAIL. */
    public static final int FORCE_ACK = 2;
    /** The sender supports ping extensions. */
    public static final int EXT_DATA = 4;

    private static final byte[] NO_BYTES = {};

    public final BusType type;
    public String sender = "";
    public long currentEpoch;
    /** The config epoch of the sender, or of its master. */
    public long configEpoch;
    /** The sender's replication offset in bytes. */
    public long offset;
    /** The slots of the sender, or of its master. */
    public SlotSet slots = new SlotSet();
    /** The ID of the sender's master, or empty if the sender is a master. */
    public String master = "";
    /** The announced IP address, or empty if the receiver should use the link's peer address. */
    public String ip = "";
    /** The value of {@code tls-cluster}, which swaps the two client ports on the wire. */
    public boolean tls;
    /** The sender's plaintext client port, or 0. */
    public int port;
    /** The sender's TLS client port, or 0. */
    public int tlsPort;

    public int busPort;
    /** Bits of {@link NodeFlag}. */
    public int flags;
    /** True if the cluster is down in the sender's view. */
    public boolean down;
    /** Bits {@link #PAUSED}, {@link #FORCE_ACK}, {@link #EXT_DATA}. */
    public int messageFlags;

    /** Ping: the decoded gossip entries. */
    public final List<GossipEntry> gossip = new ArrayList<>(0);
    /** Ping: the nodes to write as gossip entries, with their state at encoding time. */
    final List<KnownNode> gossipNodes;
    /** Ping: the offset of the gossip entries in the input, if decoded in place. */
    int gossipOffset;
    /** Ping: the number of gossip entries, if decoded in place. */
    int gossipCount;
    /** Ping: the hostname extension, or null. */
    public @Nullable String hostname;
    /** Ping: the human node name extension, or null. */
    public @Nullable String nodename;
    /** Ping: the shard ID extension, or null. */
    public @Nullable String shardId;
    /** Ping: the sender's known shard ID, reused to avoid allocating a string. */
    String expectedShardId = "";
    /** Ping: the extensions of Valkey. */
    public ClientDetails clientDetails = ClientDetails.NONE;

    /** Ping: the sender's blacklist. */
    public final List<Forgotten> forgotten = new ArrayList<>(0);
    /** FAIL and UPDATE: the ID of the node that the packet describes. */
    public String subject = "";
    /** UPDATE: that node's config epoch. */
    public long subjectEpoch;
    /** UPDATE: that node's slots. */
    public SlotSet subjectSlots = new SlotSet();

    public byte[] channel = NO_BYTES;
    /** PUBLISH: the message. MODULE: the entire payload. */
    public byte[] message = NO_BYTES;

    /** A node to forget and to blacklist for {@code ttlS} seconds. */
    public record Forgotten(String id, long ttlS) {}

    public BusPacket(BusType type) {
        this(type, List.of());
    }

    BusPacket(BusType type, List<KnownNode> gossipNodes) {
        this.type = type;
        this.gossipNodes = gossipNodes;
    }
}
