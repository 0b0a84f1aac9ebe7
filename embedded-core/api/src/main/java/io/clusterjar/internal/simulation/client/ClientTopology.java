package io.clusterjar.internal.simulation.client;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.SlotRange;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.internal.Internals;
import io.clusterjar.internal.client.NodeDirectory;
import io.clusterjar.internal.client.Route;
import io.clusterjar.internal.client.SlotMap;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A client's list of nodes and its cached slot map. */
final class ClientTopology implements NodeDirectory<Address> {
    private final RedisDeployment deployment;
    private final List<Address> nodes = new ArrayList<>();
    private final SlotMap<Address> slots = new SlotMap<>();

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
                slots.assign(range.first(), range.last(), addressOf(master));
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
    Address presumedOwner(int slot) {
        refreshMaster();
        Address owner = slots.owner(slot);
        return owner == null ? nodes.get(0) : owner;
    }

    /** Starts the route of a command at {@code first}, or else at the owner of its slot. */
    Route<Address> route(int slot, @Nullable Address first) {
        Address owner = presumedOwner(slot);
        return new Route<>(PendingCommand.POLICY, this, slots, slot, first != null ? first : owner);
    }

    /** Returns the node's name and address, or only the address if no node has it. */
    String nameOf(Address address) {
        return deployment.nodes().stream()
                .filter(node -> addressOf(node).equals(address))
                .findFirst()
                .map(ClusterNode::toString)
                .orElseGet(address::toString);
    }

    @Override
    public Address nodeAt(String host, int port, Address from) {
        return new Address(host, port);
    }

    @Override
    public List<Address> seeds() {
        refreshMaster();
        return nodes;
    }
}
