package io.clusterjar.runtime.tls;

import io.clusterjar.net.Address;
import io.clusterjar.net.Stream;
import io.clusterjar.net.StreamPlane;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A stream that forwards addressing and socket options to an underlying stream. */
abstract class StreamOver implements Stream {
    private @Nullable Stream beneath;

    final void over(Stream stream) {
        beneath = stream;
    }

    final Stream beneath() {
        return Objects.requireNonNull(beneath);
    }

    @Override
    public final Address local() {
        return beneath().local();
    }

    @Override
    public final Address remote() {
        return beneath().remote();
    }

    @Override
    public final String other() {
        return beneath().other();
    }

    @Override
    public final StreamPlane plane() {
        return beneath().plane();
    }

    @Override
    public final void shrink() {
        beneath().shrink();
    }

    @Override
    public final void keepAlive(long idleMs, long intervalMs, int probes) {
        beneath().keepAlive(idleMs, intervalMs, probes);
    }

    @Override
    public final Address translate(Address node) {
        return beneath().translate(node);
    }

    @Override
    public final Address meant(Address told) {
        return beneath().meant(told);
    }
}
