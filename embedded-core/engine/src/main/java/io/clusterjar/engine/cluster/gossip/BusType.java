package io.clusterjar.engine.cluster.gossip;

import java.util.List;

/** Bus packet types. The ordinal is the type number on the wire. */
public enum BusType {
    /** Requests a {@link #PONG}. Carries gossip. */
    PING("ping"),
    /** Replies to a ping or broadcasts a configuration change. Carries gossip. */
    PONG("pong"),
    /** A ping that makes the receiver add the sender to its node table. */
    MEET("meet"),
    /** Marks a node as FAIL. */
    FAIL("fail"),
    PUBLISH("publish"),
    /** A replica's request for a failover vote. */
    AUTH_REQUEST("auth-req"),
    /** A granted vote. */
    AUTH_ACK("auth-ack"),
    /** A newer slot configuration of a node. */
    UPDATE("update"),
    /** A replica's request that its master pause for a manual failover. */
    MFSTART("mfstart"),
    MODULE("module"),
    PUBLISHSHARD("publishshard");

    public static final List<BusType> ALL = List.of(values());

    private final String label;

    BusType(String label) {
        this.label = label;
    }

    /** Returns the name used in {@code CLUSTER INFO}. */
    public String label() {
        return label;
    }

    /** Returns true if this type carries gossip and extensions. */
    public boolean isPing() {
        return this == PING || this == PONG || this == MEET;
    }
}
