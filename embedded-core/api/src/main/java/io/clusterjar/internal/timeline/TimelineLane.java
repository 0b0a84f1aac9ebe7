package io.clusterjar.internal.timeline;

/** A participant in a timeline. Only the recorder sets its address and ID. */
public final class TimelineLane {
    public enum Type {
        NODE,
        /** A named client. */
        CLIENT,
        /** Unnamed clients, or a server outside the deployment. */
        OUTSIDE
    }

    private final String name;
    private final Type type;
    private volatile String address = "";
    private volatile String id = "";

    TimelineLane(String name, Type type) {
        this.name = name;
        this.type = type;
    }

    public String name() {
        return name;
    }

    public Type type() {
        return type;
    }

    /** Returns the client address, or an empty string. */
    public String address() {
        return address;
    }

    void setAddress(String newAddress) {
        address = newAddress;
    }

    /** Returns the node ID, or an empty string. */
    public String id() {
        return id;
    }

    void setId(String newId) {
        id = newId;
    }

    @Override
    public String toString() {
        return name;
    }
}
