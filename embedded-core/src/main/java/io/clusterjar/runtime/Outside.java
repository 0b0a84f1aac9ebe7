package io.clusterjar.runtime;

import io.clusterjar.net.virtual.Lane;
import io.clusterjar.net.virtual.Party;

/** The stream owner that represents all peers outside the runtime. Faults can name it; it never responds. */
final class Outside implements Party {
    static final String ENDPOINT = "outside";

    private final Lane lane;

    Outside(Lane lane) {
        this.lane = lane;
    }

    @Override
    public String endpoint() {
        return ENDPOINT;
    }

    @Override
    public Lane lane() {
        return lane;
    }

    @Override
    public void deliver(Runnable event) {
        event.run();
    }

    @Override
    public void flushLater(Flushable sender) {
        throw new IllegalStateException("An external endpoint cannot write to a virtual stream");
    }

    @Override
    public void adopt(Flushable stream) {}

    @Override
    public void release(Flushable stream) {}
}
