package io.clusterjar.engine.node;

import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.GoodReplicas;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.protocol.Args;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A Redis node as its deployment sees it: an embedded node or a {@code redis-server} process. */
public interface RedisInstance extends CommandServer {
    NodeStatus status();

    String replicationId();

    /** Returns the replicas that this node counts for {@code min-replicas-to-write} while it is a master. */
    GoodReplicas goodReplicas();

    /** Returns how the node's own process has ended by itself, or null. */
    default @Nullable ProcessExit exit() {
        return null;
    }

    /** Returns true if the node accepts plaintext or TLS clients at that address. */
    boolean listensAt(Address candidate);

    boolean owns(int slot);

    /** Returns the owner of {@code slot} in this node's view. */
    Optional<Address> ownerOf(int slot);

    /** Returns true if any slot is migrating or importing. */
    boolean hasOpenSlots();

    /** Returns a hash that is equal for nodes that agree on the owner of every slot. */
    long slotMapDigest();

    /** Returns true if clients are shown every live replica of the cluster. */
    boolean listsAllReplicas();

    /** Broadcasts this node's state on the cluster bus immediately, if the implementation supports that. */
    void broadcastPong();

    /** Starts replicating from {@code master}, like {@code REPLICAOF}. */
    void replicateFrom(Address master);

    /**
     * Runs a command like {@link #execute}, but under its original name, whatever {@code rename-command} configures.
     */
    default byte[] executeAsAdmin(Args args) {
        return execute(args);
    }

    /** For a server process: returns the error with which it would reject the deployment's replicas, or null. */
    default @Nullable String replicaRejection(ServerConfig replica) {
        return null;
    }
}
