package io.clusterjar.runtime;

import io.clusterjar.net.Address;
import io.clusterjar.net.Naming;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The network side of a client view: an endpoint for faults, with its own listening port for each node. Any thread may
 * call it; changes run at safepoints.
 */
public final class ViewPorts implements AutoCloseable, Naming {
    /** The endpoint of clients that use the nodes' own ports. */
    public static final String DEFAULT_ENDPOINT = "client:clients";

    private static final String PREFIX = "client:";

    private final World world;
    private final String name;
    /** Maps node addresses to this view's addresses, both in {@link Address#nearby} form. */
    private final Map<Address, Address> addresses = new ConcurrentHashMap<>();

    ViewPorts(World world, String name) {
        this.world = world;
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
    public void placeWith(@Nullable String node) {
        world.network().place(endpoint(), node);
    }

    /** Returns this view's address for a node, or the argument if the node is unknown. Also works after closing. */
    public Address addressOf(Address node) {
        return translate(node);
    }

    /** Closes the view's ports. Open streams are not affected. Idempotent. */
    @Override
    public void close() {
        world.atSafepoint(() -> {
            if (world.views().remove(name, this)) {
                for (NodeHost host : world.liveHosts()) {
                    host.hostNet().closeFor(this);
                }
                world.network().place(endpoint(), null);
            }
        });
    }

    @Override
    public Address translate(Address node) {
        return addresses.getOrDefault(node.nearby(), node);
    }

    @Override
    public Address meant(Address told) {
        Address here = told.nearby();
        for (Map.Entry<Address, Address> node : addresses.entrySet()) {
            if (node.getValue().equals(here)) {
                return node.getKey();
            }
        }
        return told;
    }

    /** Assigns and reserves a port for a stopped node that will listen at {@code node}. Called at a safepoint. */
    public void expect(Address node) {
        if (world.followsRealTime() && !addresses.containsKey(node.nearby())) {
            remember(node, world.ports().keepAnother(node));
        }
    }

    void remember(Address node, Address here) {
        addresses.put(node.nearby(), here.nearby());
    }
}
