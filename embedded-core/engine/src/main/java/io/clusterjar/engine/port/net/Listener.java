package io.clusterjar.engine.port.net;

/**
 * The description of a listening socket, used both to listen and to connect.
 *
 * @param address the address; port 0 selects a free port whose bus port is also free
 * @param plane the traffic type, for faults; replication links arrive on a client listener
 */
public record Listener(Address address, StreamPlane plane, Transport transport) {
    public static Listener ofClients(Address address) {
        return new Listener(address, StreamPlane.CLIENT, Transport.TCP);
    }

    public static Listener ofTlsClients(Address address) {
        return new Listener(address, StreamPlane.CLIENT, Transport.TLS);
    }

    /**
     * Returns a cluster bus listener. The runtime decides whether external nodes may connect.
     *
     * @param tls true if external nodes must use TLS
     */
    public static Listener ofBus(Address address, boolean tls) {
        return new Listener(address, StreamPlane.BUS, tls ? Transport.TLS : Transport.TCP);
    }
}
