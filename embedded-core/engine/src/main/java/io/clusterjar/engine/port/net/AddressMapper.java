package io.clusterjar.engine.port.net;

/** Maps node addresses to those that a peer uses. A client view reaches the nodes on its own ports. */
public interface AddressMapper {
    AddressMapper IDENTITY = new AddressMapper() {
        @Override
        public Address translate(Address node) {
            return node;
        }

        @Override
        public Address translateBack(Address mapped) {
            return mapped;
        }
    };

    /** Returns the address at which the peer reaches {@code node}. */
    Address translate(Address node);

    /** Returns the node's own address for an address sent by the peer. */
    Address translateBack(Address mapped);
}
