package io.clusterjar.internal.simulation.client;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.internal.client.NodeDirectory;
import io.clusterjar.internal.client.Route;
import io.clusterjar.internal.client.SlotMap;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Server;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A client's list of nodes and its cached slot map. */
final class ClientTopology implements NodeDirectory<Address> {
    private final Deployment deployment;
    private final List<Address> nodes = new ArrayList<>();
    private final SlotMap<Address> slots = new SlotMap<>();

    ClientTopology(Deployment deployment) {
        this.deployment = deployment;
        if (!deployment.topology().isCluster()) {
            nodes.add(deployment.topology().initialMaster().clientAddress());
            return;
        }
        deployment.nodes().forEach(node -> nodes.add(node.clientAddress()));
        for (Server master : deployment.masters()) {
            master.slots().forEach(range -> slots.assign(range.first(), range.last(), master.clientAddress()));
        }
    }

    /** Updates the address of the master. Keeps the last address while the master is down. */
    private void refreshMaster() {
        deployment.topology().advertisedMaster().ifPresent(master -> nodes.set(0, master.clientAddress()));
    }

    /** Returns the cached owner of a slot, or the first node if the owner is unknown. */
    Address presumedOwner(int slot) {
        refreshMaster();
        Address owner = slots.owner(slot);
        return owner == null ? nodes.getFirst() : owner;
    }

    /** Starts the route of a command at {@code first}, or else at the owner of its slot. */
    Route<Address> route(int slot, @Nullable Address first) {
        Address owner = presumedOwner(slot);
        return new Route<>(PendingCommand.POLICY, this, slots, slot, first != null ? first : owner);
    }

    /** Returns the node's name and address, or only the address if no node has it. */
    String nameOf(Address address) {
        return deployment.nodes().stream()
                .filter(node -> node.clientAddress().equals(address))
                .findFirst()
                .map(Server::toString)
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
