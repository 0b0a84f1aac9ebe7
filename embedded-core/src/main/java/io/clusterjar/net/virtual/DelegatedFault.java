package io.clusterjar.net.virtual;

/** A fault that another component applies, such as a request fault. The network only lists, heals and reports it. */
public final class DelegatedFault extends KeptFault {
    private final VirtualNetwork network;
    private final Runnable end;

    DelegatedFault(VirtualNetwork network, Links links, Runnable end, String description) {
        super(links, description);
        this.network = network;
        this.end = end;
    }

    /**
     * Reports that the fault affected traffic. May be called on any loop.
     *
     * @param what a description that starts with the plane
     */
    public void met(LinkId link, String what) {
        network.met(this, link, what);
    }

    @Override
    public void close() {
        network.remove(this);
    }

    @Override
    void ended() {
        super.ended();
        end.run();
    }
}
