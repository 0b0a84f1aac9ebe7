package io.clusterjar.runtime.virtualnet;

/** A fault that another component applies, such as a request fault. The network only lists, heals and reports it. */
public final class DelegatedFault extends RegisteredFault {
    private final VirtualNetwork network;
    private final Runnable onEnd;

    DelegatedFault(VirtualNetwork network, Links links, Runnable onEnd, String description) {
        super(links, description);
        this.network = network;
        this.onEnd = onEnd;
    }

    /**
     * Reports that the fault affected traffic. May be called on any loop.
     *
     * @param detail a description that starts with the plane
     */
    public void reportTriggered(LinkId link, String detail) {
        network.notifyTriggered(this, link, detail);
    }

    @Override
    public void close() {
        network.remove(this);
    }

    @Override
    void onHealed() {
        super.onHealed();
        onEnd.run();
    }
}
