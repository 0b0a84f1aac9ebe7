package io.clusterjar.runtime.virtualnet;

/** The base class of faults that stay registered with the network until they are closed. */
abstract class RegisteredFault implements InjectedFault {
    private final Links links;
    private final String description;
    private volatile boolean active = true;

    RegisteredFault(Links links, String description) {
        this.links = links;
        this.description = description;
    }

    final Links links() {
        return links;
    }

    @Override
    public final boolean isActive() {
        return active;
    }

    @Override
    public final String description() {
        return description;
    }

    /** Called when the fault is healed. */
    void onHealed() {
        active = false;
    }

    /** Deactivates the fault without healing anything, because the network is shutting down. */
    void abandon() {
        active = false;
    }
}
