package io.clusterjar.net;

/**
 * The description of a listening socket, used both to listen and to connect.
 *
 * @param at the address; port 0 selects a free port whose bus port is also free
 * @param plane the traffic type, for faults; replication links arrive on a client listener
 */
public record Door(Address at, StreamPlane plane, Transport transport) {
    public static Door ofClients(Address at) {
        return new Door(at, StreamPlane.CLIENT, Transport.TCP);
    }

    public static Door ofTlsClients(Address at) {
        return new Door(at, StreamPlane.CLIENT, Transport.TLS);
    }

    /**
     * Returns a cluster bus listener. The runtime decides whether external nodes may connect.
     *
     * @param tls true if external nodes must use TLS
     */
    public static Door ofBus(Address at, boolean tls) {
        return new Door(at, StreamPlane.BUS, tls ? Transport.TLS : Transport.TCP);
    }
}
