package io.clusterjar.engine.cluster.gossip;

import io.clusterjar.engine.slot.SlotSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An entry in the node table ({@code clusterNode}). {@link Membership} decides the transitions; this class applies them
 * to its flags and fields.
 */
public final class KnownNode extends PeerState {
    private long createdMs;
    private String id;
    private String shardId;
    private long configEpoch;
    private final SlotSet slots = new SlotSet();
    private final List<KnownNode> replicas = new ArrayList<>();
    private @Nullable KnownNode master;
    private String ip = "";
    private String hostname = "";
    private String nodename = "";
    private ClientDetails clientDetails = ClientDetails.NONE;
    private long failMs;
    private long votedMs = Long.MIN_VALUE / 4;
    private long orphanedMs;
    private long offset;

    KnownNode(String id, String shardId, int flags, long createdMs, NodeCheckSchedule schedule) {
        super(schedule);
        this.id = id;
        this.shardId = shardId;
        this.flags = flags;
        this.createdMs = createdMs;
    }

    // ---- identity

    public String id() {
        return id;
    }

    void id(String realId) {
        id = realId;
        identity = null;
    }

    /** Returns the shard ID, which a master shares with its replicas. */
    public String shardId() {
        return shardId;
    }

    void shardId(String newShardId) {
        shardId = newShardId;
    }

    long createdMs() {
        return createdMs;
    }

    /** Moves all timestamps, including those of the links, with the wall clock. */
    void onClockShifted(long deltaMs) {
        onPingsSkipped(Long.MIN_VALUE, deltaMs);
        createdMs += deltaMs;
        failMs += failMs == 0 ? 0 : deltaMs;
        votedMs += deltaMs;
        orphanedMs += orphanedMs == 0 ? 0 : deltaMs;
        BusLink.onClockShifted(link(), deltaMs);
        BusLink.onClockShifted(inboundLink(), deltaMs);
    }

    /** Returns the bits of {@link NodeFlag}. */
    public int flags() {
        return flags;
    }

    /** Returns true if any of the given flags is set. */
    public boolean hasFlag(int flag) {
        return (flags & flag) != 0;
    }

    public boolean isMaster() {
        return hasFlag(NodeFlag.MASTER);
    }

    public boolean isReplica() {
        return hasFlag(NodeFlag.REPLICA);
    }

    /** Returns true if the node is marked as FAIL; PFAIL does not count. */
    public boolean isFailed() {
        return hasFlag(NodeFlag.FAIL);
    }

    /** Returns true for a master with slots. */
    boolean isVoter() {
        return isMaster() && !slots.isEmpty();
    }

    public boolean isInShardOf(KnownNode other) {
        return shardId.equals(other.shardId);
    }

    public boolean isMyself() {
        return hasFlag(NodeFlag.MYSELF);
    }

    public boolean inHandshake() {
        return hasFlag(NodeFlag.HANDSHAKE);
    }

    /** Replaces the ID and address strings with equal shared instances, so that a JVM holds one copy for all nodes. */
    public void intern(NodeIdentity shared, String sharedShardId) {
        if (shared.matches(id, ip) && shardId.equals(sharedShardId)) {
            identity = shared;
            id = shared.id();
            ip = shared.ip();
            shardId = sharedShardId;
        }
    }

    /** Returns the ID and address in encoded form. */
    NodeIdentity identity() {
        NodeIdentity known = identity;
        if (known == null) {
            known = new NodeIdentity(id, ip);
            identity = known;
        }
        return known;
    }

    // ---- role

    void becomeMaster() {
        flags = flags & ~NodeFlag.REPLICA | NodeFlag.MASTER;
        master = null;
    }

    /** Sets the replica flag. {@link #addReplica} sets the master. */
    void becomeReplica() {
        flags = flags & ~(NodeFlag.MASTER | NodeFlag.MIGRATE_TO) | NodeFlag.REPLICA;
    }

    /** Makes this master eligible as a target of replica migration. */
    void markMigrationTarget() {
        flags |= NodeFlag.MIGRATE_TO;
    }

    void setNoFailover(boolean enabled) {
        flags = enabled ? flags | NodeFlag.NOFAILOVER : flags & ~NodeFlag.NOFAILOVER;
    }

    void setMasterFailed(boolean failed) {
        flags = failed ? flags | NodeFlag.MASTER_FAILED : flags & ~NodeFlag.MASTER_FAILED;
    }

    void addReplica(KnownNode replica) {
        if (!replicas.contains(replica)) {
            replicas.add(replica);
            markMigrationTarget();
        }
        replica.master = this;
    }

    void removeReplica(KnownNode replica) {
        if (replicas.remove(replica) && replicas.isEmpty()) {
            flags &= ~NodeFlag.MIGRATE_TO;
        }
        if (replica.master == this) {
            replica.master = null;
        }
    }

    /** Detaches the node from its master and its replicas. */
    void detachMasterAndReplicas() {
        for (KnownNode replica : replicas) {
            replica.master = null;
        }
        replicas.clear();
        if (master != null) {
            master.removeReplica(this);
        }
    }

    /** Returns the master, or null if this node is a master or its master is unknown. */
    public @Nullable KnownNode master() {
        return master;
    }

    /** Returns the replicas in order of discovery. */
    public List<KnownNode> replicas() {
        return Collections.unmodifiableList(replicas);
    }

    /** Returns the number of replicas that are not marked as FAIL. */
    public int okReplicas() {
        int ok = 0;
        for (KnownNode replica : replicas) {
            if (!replica.isFailed()) {
                ok++;
            }
        }
        return ok;
    }

    /** Returns the time since which this master has had no working replica, or 0. */
    long orphanedMs() {
        return orphanedMs;
    }

    /** Sets or clears the orphaned state, keeping the time at which it began. */
    void setOrphaned(boolean orphaned, long nowMs) {
        if (!orphaned) {
            orphanedMs = 0;
        } else if (orphanedMs == 0) {
            orphanedMs = nowMs;
        }
    }

    // ---- slots and epochs

    /** Returns the node's slots. Only {@link ClusterState} may modify the set, because it also maps slots to owners. */
    public SlotSet slots() {
        return slots;
    }

    public long configEpoch() {
        return configEpoch;
    }

    void configEpoch(long epoch) {
        configEpoch = epoch;
    }

    /** Returns the master's config epoch for a replica, otherwise the node's own. */
    public long effectiveEpoch() {
        return isReplica() && master != null ? master.configEpoch : configEpoch;
    }

    /** Copies the master's config epoch, as the replica's first packet would. A replica is loaded with epoch 0. */
    public void copyMasterEpoch() {
        configEpoch = effectiveEpoch();
    }

    // ---- address

    /** Returns the IP address, or empty if unknown. */
    public String ip() {
        return ip;
    }

    /** Returns the plaintext client port, or 0. */
    public int port() {
        return port;
    }

    /** Returns the TLS client port, or 0. */
    public int tlsPort() {
        return tlsPort;
    }

    /** Returns the TLS or the plaintext client port, or 0. */
    public int port(boolean tls) {
        return tls ? tlsPort : port;
    }

    /** Returns the plaintext client port if there is one, otherwise the TLS port. */
    public int anyPort() {
        return port != 0 ? port : tlsPort;
    }

    public int busPort() {
        return busPort;
    }

    /** Returns the announced hostname, or empty. */
    public String hostname() {
        return hostname;
    }

    /** Returns the human-readable node name, or empty. */
    public String nodename() {
        return nodename;
    }

    /** Sets a new address and closes the link to the old one. */
    void updateAddress(String newIp, int newPort, int newTlsPort, int newBusPort) {
        ip(newIp);
        port = newPort;
        tlsPort = newTlsPort;
        busPort = newBusPort;
        flags &= ~NodeFlag.NOADDR;
        closeLink();
    }

    /** Sets an address that was not learned from the bus. There must be no link yet. */
    public void setAddress(String newIp, int newPort, int newTlsPort, int newBusPort) {
        ip(newIp);
        ports(newPort, newTlsPort, newBusPort);
    }

    /** Sets NOADDR, because another node answers at this address. */
    void clearAddress() {
        ip("");
        port = 0;
        tlsPort = 0;
        busPort = 0;
        flags |= NodeFlag.NOADDR;
    }

    void ip(String newIp) {
        if (!ip.equals(newIp)) {
            ip = newIp;
            identity = null;
        }
    }

    void ports(int newPort, int newTlsPort, int newBusPort) {
        port = newPort;
        tlsPort = newTlsPort;
        busPort = newBusPort;
    }

    /** Sets the hostname and node name. Returns true if either changed. */
    boolean setNames(String newHostname, String newNodename) {
        if (hostname.equals(newHostname) && nodename.equals(newNodename)) {
            return false;
        }
        hostname = newHostname;
        nodename = newNodename;
        return true;
    }

    public ClientDetails clientDetails() {
        return clientDetails;
    }

    /** Returns true if the details changed. */
    public boolean setClientDetails(ClientDetails details) {
        boolean changed = !(details.isEmpty() && clientDetails.isEmpty()) && !details.equals(clientDetails);
        if (changed) {
            clientDetails = details;
        }
        return changed;
    }

    // ---- state learned from packets

    void markExtensionsSupported() {
        flags |= NodeFlag.EXTENSIONS;
    }

    /** Returns the time of the last vote for one of this master's replicas. */
    public long votedMs() {
        return votedMs;
    }

    public void votedMs(long nowMs) {
        votedMs = nowMs;
    }

    /** Returns the last reported replication offset. */
    public long offset() {
        return offset;
    }

    public void offset(long offsetBytes) {
        offset = offsetBytes;
    }

    // ---- handshake

    void clearMeet() {
        flags &= ~NodeFlag.MEET;
    }

    /** Clears HANDSHAKE and sets {@code role}, which is the master or the replica flag. */
    void completeHandshake(int role) {
        flags = flags & ~(NodeFlag.HANDSHAKE | NodeFlag.MEET) | role;
    }

    /** Applies the flags read from {@code nodes.conf}. */
    void restoreFlags(int savedFlags, long nowMs) {
        flags |= savedFlags;
        if (isFailed()) {
            failMs = nowMs;
        }
    }

    // ---- failure detection

    void markPfail() {
        flags |= NodeFlag.PFAIL;
    }

    void clearPfail() {
        flags &= ~NodeFlag.PFAIL;
    }

    void markFail(long nowMs) {
        flags = flags & ~NodeFlag.PFAIL | NodeFlag.FAIL;
        failMs = nowMs;
    }

    public long failMs() {
        return failMs;
    }

    void clearFail() {
        flags &= ~NodeFlag.FAIL;
    }

    /** Clears all failure flags and gives a replica a non-zero offset, so that it is listed to clients. */
    public void markAvailable() {
        clearPfail();
        clearFail();
        flags &= ~NodeFlag.NOADDR;
        offset(isReplica() ? 1 : 0);
    }

    @Override
    public String toString() {
        return id;
    }
}
