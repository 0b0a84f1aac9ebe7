package io.clusterjar.runtime;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.runtime.os.Closeables;
import java.nio.channels.ServerSocketChannel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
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
    private static final int REDIS_PORT = 6379;
    /** The second byte of the hosts that {@link #lookUp} returns for a runtime's first floating address. */
    private static final int FIRST_NETWORK = 53;

    private static final int MAX_HOSTS = 65_535;

    private final NodeRuntime runtime;
    private final String name;
    private final Address address;
    /** The real ports by client endpoint. Empty in virtual time. */
    private final Map<String, FloatingPort> ports = new LinkedHashMap<>();

    /** The host under which a look-up has returned each target. Used only in virtual time. */
    private final Map<Address, String> hosts = new HashMap<>();

    private final AtomicInteger turn = new AtomicInteger();
    private volatile List<Address> targets;

    private FloatingAddress(NodeRuntime runtime, String name, List<Address> targets) {
        this.runtime = runtime;
        this.name = name;
        this.targets = List.copyOf(targets);
        this.address = runtime.followsRealTime()
                ? openPort(ViewPorts.DEFAULT_ENDPOINT).address()
                : new Address(runtime.defaultHost(), runtime.ports().allocateVirtual(runtime.defaultHost()));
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

    /**
     * Answers a DNS query in virtual time. Returns one IP address for each target, starting with the next in turn. Each
     * leads to its target for ever, on this address' port and on 6379.
     */
    public List<String> lookUp() {
        List<String> answer = new ArrayList<>();
        for (Address target : targets) {
            answer.add(hosts.computeIfAbsent(target, _ -> newHost(target)));
        }
        Collections.rotate(answer, -Math.floorMod(turn.getAndIncrement(), answer.size()));
        return answer;
    }

    private String newHost(Address target) {
        int network = FIRST_NETWORK + runtime.floatingAddresses().indexOf(this);
        int number = hosts.size() + 1;
        if (number > MAX_HOSTS) {
            throw new IllegalStateException(name + " has moved to more than " + MAX_HOSTS + " addresses");
        }
        String host = "127." + network + "." + number / 256 + "." + number % 256;
        runtime.registry().route(new Address(host, address.port()), () -> target);
        runtime.registry().route(new Address(host, REDIS_PORT), () -> target);
        return host;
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
