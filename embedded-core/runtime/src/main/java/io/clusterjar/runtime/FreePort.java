package io.clusterjar.runtime;

import io.clusterjar.engine.port.net.Address;

/** Chooses a port before a node listens on it. */
public final class FreePort {
    private FreePort() {}

    /** Returns an address with a free port. Where the system allows it, the port is reserved until a node binds it. */
    public static Address reserve(NodeRuntime runtime, String host) {
        return runtime.ports().reserveAnother(new Address(host, 0));
    }
}
