package io.clusterjar.runtime;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.runtime.os.ReservedPorts;
import io.clusterjar.runtime.virtualnet.ListenerRegistry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The addresses that nodes have left. Each refuses or drops connection attempts, on its client port, its cluster bus
 * port and its ports in client views. Real ports stay reserved, because peers and clients may still connect to them.
 * Used at safepoints only.
 */
public final class VacatedAddresses {

    private final NodeRuntime runtime;
    /** The name under which each address owns its ports and, if it is silent, appears on the virtual network. */
    private final Map<Address, String> endpoints = new LinkedHashMap<>();

    public VacatedAddresses(NodeRuntime runtime) {
        this.runtime = runtime;
    }

    /**
     * Takes over the client address of a stopped node.
     *
     * @param silent true to drop connection attempts, false to refuse them
     */
    public void vacate(String node, Address address, boolean silent) {
        String endpoint =
                node + "@" + (address.connectable().host().equals(runtime.defaultHost()) ? address.port() : address);
        endpoints.put(address, endpoint);
        reservePorts(address, endpoint, silent);
        if (silent) {
            ExternalEndpoint owner =
                    new ExternalEndpoint(endpoint, runtime.loops().getFirst());
            for (Address port : nodePorts(address, true)) {
                runtime.registry().openClosed(port.connectable(), owner);
            }
            runtime.network().powerOff(endpoint, "old address " + address + " of " + node + " is silent");
        }
    }

    /** Assigns an address to a stopped node. It refuses connections until that node starts. */
    public void assign(String node, Address address) {
        String endpoint = endpoints.remove(address);
        if (endpoint != null) {
            runtime.network().powerOn(endpoint);
        }
        reservePorts(address, node, false);
        runtime.views().values().forEach(view -> view.reservePortFor(address));
    }

    /** Releases all vacated addresses and their ports. */
    public void releaseAll() {
        for (String endpoint : endpoints.values()) {
            runtime.network().powerOn(endpoint);
            runtime.releasePorts(endpoint);
        }
        endpoints.clear();
    }

    private void reservePorts(Address address, String owner, boolean silent) {
        if (!runtime.followsRealTime()) {
            return;
        }
        List<Address> ports = nodePorts(address, runtime.hasOpenBus());
        for (ViewPorts view : runtime.views().values()) {
            Address mapped = view.translate(address);
            if (mapped.port() != address.port()) {
                ports.add(address.withPort(mapped.port()));
            }
        }
        ReservedPorts reserved = runtime.ports().reserved();
        for (Address port : ports) {
            reserved.release(port);
            if (silent) {
                reserved.reserveSilent(port, owner, List.of());
            } else {
                reserved.reserveIfRefusing(port, owner);
            }
        }
    }

    /** Returns the client address and, if requested, the bus address that a stopped cluster node had beside it. */
    private List<Address> nodePorts(Address address, boolean withBus) {
        List<Address> ports = new ArrayList<>(List.of(address));
        if (withBus && address.port() + Address.BUS_PORT_OFFSET <= Address.MAX_PORT) {
            Address bus = address.withPort(address.port() + Address.BUS_PORT_OFFSET);
            ListenerRegistry.Entry listener = runtime.registry().find(bus);
            if (listener != null && !listener.isOpen()) {
                ports.add(bus);
            }
        }
        return ports;
    }
}
