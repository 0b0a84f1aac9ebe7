package io.clusterjar.runtime;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.AddressMapper;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The network side of a client view: an endpoint for faults, with its own listening port for each node. Any thread may
 * call it; changes run at safepoints.
 */
public final class ViewPorts implements AutoCloseable, AddressMapper {
    /** The endpoint of clients that use the nodes' own ports. */
    public static final String DEFAULT_ENDPOINT = "client:clients";

    private static final String PREFIX = "client:";

    private final NodeRuntime runtime;
    private final String name;
    /** Maps node addresses to this view's addresses, both in {@link Address#connectable} form. */
    private final Map<Address, Address> addresses = new ConcurrentHashMap<>();

    ViewPorts(NodeRuntime runtime, String name) {
        this.runtime = runtime;
        this.name = name;
    }

    public String name() {
        return name;
    }

    public String endpoint() {
        return endpoint(name);
    }

    /** Returns the endpoint name that faults use for the named view. */
    public static String endpoint(String name) {
        return PREFIX + name;
    }

    /** Colocates the view with a node, so that the node's faults also apply to it. Null removes the colocation. */
    public void colocateWith(@Nullable String node) {
        runtime.network().colocate(endpoint(), node);
    }

    /** Returns this view's address for a node, or the argument if the node is unknown. Also works after closing. */
    public Address addressOf(Address node) {
        return translate(node);
    }

    /** Closes the view's ports. Open streams are not affected. Idempotent. */
    @Override
    public void close() {
        runtime.atSafepoint(() -> {
            if (runtime.views().remove(name, this)) {
                for (NodeHost host : runtime.liveHosts()) {
                    host.hostNet().closeFor(this);
                }
                runtime.network().colocate(endpoint(), null);
            }
        });
    }

    @Override
    public Address translate(Address node) {
        if (!runtime.registry().isLocalHost(node.host())) {
            return addresses.getOrDefault(node.connectable(), node);
        }
        Address mapped = addresses.get(asBound(node));
        return mapped == null ? node : node.withPort(mapped.port());
    }

    @Override
    public Address translateBack(Address mapped) {
        Address viewAddress = asBound(mapped);
        for (Map.Entry<Address, Address> node : addresses.entrySet()) {
            if (node.getValue().equals(viewAddress)) {
                return runtime.registry().isLocalHost(mapped.host())
                        ? mapped.withPort(node.getKey().port())
                        : node.getKey();
            }
        }
        return mapped;
    }

    /** Returns an address in the form of {@link #addresses}, which has the hosts that the listeners are bound to. */
    private Address asBound(Address address) {
        return new Address(runtime.registry().boundHostOf(address), address.port()).connectable();
    }

    /** Assigns and reserves a port for a stopped node that will listen at {@code node}. Called at a safepoint. */
    public void reservePortFor(Address node) {
        if (runtime.followsRealTime() && !addresses.containsKey(node.connectable())) {
            addMapping(node, runtime.ports().reserveAnother(node));
        }
    }

    void addMapping(Address node, Address viewAddress) {
        addresses.put(node.connectable(), viewAddress.connectable());
    }
}
