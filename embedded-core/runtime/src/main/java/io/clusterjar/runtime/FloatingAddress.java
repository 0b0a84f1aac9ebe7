package io.clusterjar.runtime;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.runtime.os.Closeables;
import java.nio.channels.ServerSocketChannel;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A fixed loopback address that leads to a changing set of node addresses, like a DNS name. Each new connection goes to
 * the next target in turn, and is an ordinary connection of that node from then on. Changed only at safepoints.
 */
public final class FloatingAddress {
    private static final String LOOPBACK = "127.0.0.1";

    private final NodeRuntime runtime;
    private final String name;
    private final Address address;
    /** The real ports by client endpoint. Empty in virtual time. */
    private final Map<String, FloatingPort> ports = new LinkedHashMap<>();

    private final AtomicInteger turn = new AtomicInteger();
    private volatile List<Address> targets;

    private FloatingAddress(NodeRuntime runtime, String name, List<Address> targets) {
        this.runtime = runtime;
        this.name = name;
        this.targets = List.copyOf(targets);
        this.address = runtime.followsRealTime()
                ? openPort(ViewPorts.DEFAULT_ENDPOINT).address()
                : new Address(LOOPBACK, runtime.ports().allocateVirtual(LOOPBACK));
    }

    /**
     * Opens an address on a free port. It is closed with the runtime. Called at a safepoint.
     *
     * @param name the name for log lines
     * @param targets one or more node addresses
     */
    public static FloatingAddress open(NodeRuntime runtime, String name, List<Address> targets) {
        FloatingAddress floating = new FloatingAddress(runtime, name, targets);
        runtime.floatingAddresses().add(floating);
        runtime.registry().route(floating.address, floating::nextTarget);
        return floating;
    }

    /** Returns the address for clients without a view. */
    public Address address() {
        return address;
    }

    /** Returns the address for the clients of a view, and opens its port on first use. Called at a safepoint. */
    public Address addressFor(String clientEndpoint) {
        if (!runtime.followsRealTime()) {
            return address;
        }
        FloatingPort port = ports.get(clientEndpoint);
        return (port != null ? port : openPort(clientEndpoint)).address();
    }

    private FloatingPort openPort(String clientEndpoint) {
        ServerSocketChannel bound = runtime.ports().bind(new Address(LOOPBACK, 0), false);
        Address own = new Address(LOOPBACK, bound.socket().getLocalPort());
        FloatingPort port = new FloatingPort(runtime, this, own, bound, clientEndpoint);
        ports.put(clientEndpoint, port);
        port.refresh();
        return port;
    }

    public List<Address> targets() {
        return targets;
    }

    /** Sends new connections to these node addresses, starting with the first. Called at a safepoint. */
    public void setTargets(List<Address> newTargets) {
        targets = List.copyOf(newTargets);
        turn.set(0);
        refresh();
    }

    /** Updates the ports after a node has started or stopped. Called at a safepoint. */
    public void refresh() {
        ports.values().forEach(FloatingPort::refresh);
    }

    /** Returns the target of the next connection. Thread-safe. */
    Address nextTarget() {
        List<Address> current = targets;
        return current.get(Math.floorMod(turn.getAndIncrement(), current.size()));
    }

    void close() {
        ports.values().forEach(Closeables::close);
    }

    @Override
    public String toString() {
        return name;
    }
}
