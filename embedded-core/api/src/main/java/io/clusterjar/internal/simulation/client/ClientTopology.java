package io.clusterjar.internal.simulation.client;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.SlotRange;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.internal.Internals;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A client's list of nodes and its cached slot map. */
final class ClientTopology {
    private final RedisDeployment deployment;
    private final List<Address> nodes = new ArrayList<>();
    private final @Nullable Address[] owners = new @Nullable Address[Slots.COUNT];

    ClientTopology(RedisDeployment deployment) {
        this.deployment = deployment;
        if (deployment instanceof EmbeddedRedis redis) {
            nodes.add(new Address(redis.initialMaster().host(), redis.port())); // standalone has no discovery
        } else if (deployment instanceof EmbeddedSentinel) {
            nodes.add(addressOf(deployment.node(0))); // updated by refreshMaster()
        } else {
            deployment.nodes().forEach(node -> nodes.add(addressOf(node)));
            loadSlotMap();
        }
    }

    private static Address addressOf(ClusterNode node) {
        return new Address(node.host(), node.port());
    }

    /** Loads the initial slot map. */
    private void loadSlotMap() {
        for (ClusterNode master : deployment.masters()) {
            for (SlotRange range : master.slots()) {
                Arrays.fill(owners, range.first(), range.last() + 1, addressOf(master));
            }
        }
    }

    /**
     * Updates the master's address from the primary endpoint or the sentinels, if any. Keeps the last address while the
     * master is down.
     */
    private void refreshMaster() {
        if (deployment instanceof EmbeddedRedis redis
                && !redis.stableEndpoints().isEmpty()) {
            redis.primaryEndpoint().nodes().forEach(master -> nodes.set(0, addressOf(master)));
        }
        if (deployment instanceof EmbeddedSentinel) {
            Internals.findMasterOfSlot(deployment, 0).ifPresent(master -> nodes.set(0, addressOf(master)));
        }
    }

    /** Returns the cached owner of a slot, or the first node if the owner is unknown. */
    Address ownerOf(int slot) {
        refreshMaster();
        Address owner = slot < 0 ? null : owners[slot];
        return owner == null ? nodes.get(0) : owner;
    }

    void setOwner(int slot, Address owner) {
        owners[slot] = owner;
    }

    /** Returns the node's name and address, or only the address if no node has it. */
    String nameOf(Address address) {
        return deployment.nodes().stream()
                .filter(node -> addressOf(node).equals(address))
                .findFirst()
                .map(ClusterNode::toString)
                .orElseGet(address::toString);
    }

    /** Returns the next node after {@code address} that is not excluded, or null if there is none. */
    @Nullable
    Address nextAfter(Address address, Set<Address> excluded) {
        refreshMaster();
        int start = nodes.indexOf(address) + 1;
        for (int i = 0; i < nodes.size(); i++) {
            Address candidate = nodes.get((start + i) % nodes.size());
            if (!excluded.contains(candidate)) {
                return candidate;
            }
        }
        return null;
    }
}
