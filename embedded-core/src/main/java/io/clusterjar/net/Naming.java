package io.clusterjar.net;

/** Maps node addresses to those that a peer uses. A client view reaches the nodes on its own ports. */
public interface Naming {
    Naming PLAIN = new Naming() {
        @Override
        public Address translate(Address node) {
            return node;
        }

        @Override
        public Address meant(Address told) {
            return told;
        }
    };

    /** Returns the address at which the peer reaches {@code node}. */
    Address translate(Address node);

    /** Returns the node's own address for an address sent by the peer. */
    Address meant(Address told);
}
