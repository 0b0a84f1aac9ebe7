package io.clusterjar.runtime;

import io.clusterjar.runtime.virtualnet.NetworkLoop;
import io.clusterjar.runtime.virtualnet.StreamOwner;

/** The stream owner that represents all peers outside the runtime. Faults can name it; it never responds. */
final class ExternalEndpoint implements StreamOwner {
    static final String ENDPOINT = "outside";

    private final NetworkLoop loop;

    private final String name;

    ExternalEndpoint(NetworkLoop loop) {
        this(ENDPOINT, loop);
    }

    /** Creates the owner of an address that needs faults of its own. */
    ExternalEndpoint(String name, NetworkLoop loop) {
        this.name = name;
        this.loop = loop;
    }

    @Override
    public String endpoint() {
        return name;
    }

    @Override
    public NetworkLoop eventLoop() {
        return loop;
    }

    @Override
    public void deliver(Runnable event) {
        event.run();
    }

    @Override
    public void flushLater(OwnedStream sender) {
        throw new IllegalStateException("An external endpoint cannot write to a virtual stream");
    }

    @Override
    public void addStream(OwnedStream stream) {}

    @Override
    public void removeStream(OwnedStream stream) {}
}
