package io.clusterjar.engine.core;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ConfigListener;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.DatabaseFootprint;
import io.clusterjar.engine.store.RedisSizes;
import java.util.ArrayList;
import java.util.List;

/**
 * Estimates the {@code used_memory} that Redis 7.2 would report, which drives eviction and OOM errors. The estimate is
 * deterministic and independent of the JVM's heap, which {@link io.clusterjar.engine.port.memory.Memory} protects. Its
 * cost does not depend on the number or size of keys. Used by the node's thread only.
 */
public final class UsedMemory implements ConfigListener {
    /** State that is kept for clients outside their buffers, such as the names of their channels. */
    public interface ClientState {
        /** Returns the memory that Redis would allocate for this state, in constant time. */
        long redisBytes();
    }

    private static final long STANDALONE_STARTUP_BYTES = 900_000;
    /** Includes the per-slot arrays of cluster mode. */
    private static final long CLUSTER_STARTUP_BYTES = 1_600_000;
    /**
     * The start-up figure includes this much client state. The names and subscriptions of sentinels and ordinary clients
     * thus leave {@code INFO} unchanged, and with it the traces of simulations.
     */
    private static final long INCLUDED_CLIENT_STATE_BYTES = 4096;

    private final NodeEnvironment env;
    private final Dataset dataset;
    private final NodeRole role;
    private final Connections connections;
    private final SharedIntegers integers = new SharedIntegers();
    private final List<ClientState> registries = new ArrayList<>(2);
    private long clientBytes;
    private long clientNameBytes;

    UsedMemory(NodeEnvironment env, Dataset dataset, NodeRole role, Connections connections) {
        this.env = env;
        this.dataset = dataset;
        this.role = role;
        this.connections = connections;
    }

    /** Registers for configuration changes. */
    void start() {
        env.config().onChange(ConfigKey.MAXMEMORY, this);
        env.config().onChange(ConfigKey.MAXMEMORY_POLICY, this);
        updateSharing();
    }

    /** Counts a registry of all clients' state from now on. */
    public void add(ClientState registry) {
        registries.add(registry);
    }

    @Override
    public void onConfigChanged(ConfigKey key) {
        updateSharing();
    }

    private void updateSharing() {
        if (integers.isSharing() != env.config().sharesIntegers()) {
            integers.setSharing(!integers.isSharing(), smallIntegers());
        }
    }

    private long smallIntegers() {
        long count = 0;
        for (int i = 0; i < dataset.databases().count(); i++) {
            count += DatabaseFootprint.smallIntegers(dataset.database(i));
        }
        return count;
    }

    /** Returns the memory of an empty server. */
    public long startupBytes() {
        return env.clusterEnabled() ? CLUSTER_STARTUP_BYTES : STANDALONE_STARTUP_BYTES;
    }

    /** Returns the memory of the hash tables of all databases. */
    public long tableBytes() {
        long bytes = 0;
        for (int i = 0; i < dataset.databases().count(); i++) {
            bytes += tableBytes(dataset.database(i));
        }
        return bytes;
    }

    private static long tableBytes(Database db) {
        return DatabaseFootprint.redisKeyTableBytes(db)
                + DatabaseFootprint.redisExpiryTableBytes(db)
                + DatabaseFootprint.redisSlotLinkBytes(db);
    }

    /** Returns the memory of all keys, values and their hash tables. */
    public long keyspaceBytes() {
        long bytes = 0;
        long smallIntegers = 0;
        for (int i = 0; i < dataset.databases().count(); i++) {
            Database db = dataset.database(i);
            if (db.size() > 0) {
                bytes += db.redisDataBytes() + tableBytes(db);
                smallIntegers += DatabaseFootprint.smallIntegers(db);
            }
        }
        return bytes + integers.unshared(smallIntegers) * RedisSizes.OBJECT;
    }

    /** Returns the memory of all function libraries. */
    public long functionBytes() {
        return dataset.libraries().sizeBytes();
    }

    /** Returns the memory of the replication backlog. */
    public long backlogBytes() {
        return role.replicator().backlogBytes();
    }

    /**
     * Returns the pending output of replicas beyond the backlog, with which they share one buffer in Redis. It does not
     * count against {@code maxmemory}.
     */
    public long replicaOutputBytes() {
        return Math.max(0, role.replicator().largestPendingBytes() - backlogBytes());
    }

    /** Measures and returns the memory of normal clients. {@code maxmemory} uses this value until the next call. */
    public long measureClients() {
        clientBytes = 0;
        clientNameBytes = 0;
        for (Connection client : connections.all()) {
            if (client.kind() == Caller.Kind.CLIENT) {
                clientBytes += ClientMemory.used(client, env.steadyMs());
                String name = client.session.name();
                ClientState attached = client.attached(ClientState.class);
                clientNameBytes += (name.isEmpty() ? 0 : RedisSizes.string(name.length()))
                        + (attached == null ? 0 : attached.redisBytes());
            }
        }
        return clientBytes;
    }

    /** Returns the memory of channels, watched and tracked keys and client names, which Redis reports as data. */
    public long clientStateBytes() {
        long bytes = clientNameBytes + dataset.watchedKeys().redisBytes();
        for (int i = 0; i < registries.size(); i++) {
            bytes += registries.get(i).redisBytes();
        }
        return Math.max(0, bytes - INCLUDED_CLIENT_STATE_BYTES);
    }

    /** Returns the memory that is compared with {@code maxmemory}: everything except {@link #replicaOutputBytes()}. */
    public long countedBytes() {
        long scripts = env.stats().scriptBytes + functionBytes();
        return startupBytes() + clientBytes + clientStateBytes() + backlogBytes() + scripts + keyspaceBytes();
    }
}
