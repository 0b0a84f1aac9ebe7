package io.clusterjar.engine.port.net;

/** The transport of a listener or connection. */
public enum Transport {
    /** The virtual network only. No external peer can connect or be reached. */
    VIRTUAL,
    /** TCP for external peers, if the runtime has real sockets. Peers in the same runtime use the virtual network. */
    TCP,
    /**
     * Like {@link #TCP}, with the settings from {@link Net#configureTls}. Traffic on the virtual network is not
     * encrypted, so that a seed always produces the same bytes.
     */
    TLS,
    /** TCP to another process on the node's own machine. Network faults do not apply. */
    LOCAL_TCP
}
