package io.clusterjar.runtime.tls;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.port.net.StreamPlane;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A stream that forwards addressing and socket options to an underlying stream. */
abstract class ForwardingStream implements Stream {
    private @Nullable Stream delegate;
    private String tlsFailure = "";

    final void setDelegate(Stream stream) {
        delegate = stream;
    }

    final Stream delegate() {
        return Objects.requireNonNull(delegate);
    }

    @Override
    public final Address local() {
        return delegate().local();
    }

    @Override
    public final Address remote() {
        return delegate().remote();
    }

    @Override
    public final String peerEndpoint() {
        return delegate().peerEndpoint();
    }

    @Override
    public final boolean isExternal() {
        return delegate().isExternal();
    }

    @Override
    public final long inputDelayNs() {
        return delegate().inputDelayNs();
    }

    @Override
    public final boolean delaysOutput() {
        return delegate().delaysOutput();
    }

    @Override
    public final long sincePeerClosedNs() {
        return delegate().sincePeerClosedNs();
    }

    @Override
    public final StreamPlane plane() {
        return delegate().plane();
    }

    @Override
    public final void shrink() {
        delegate().shrink();
    }

    @Override
    public final void keepAlive(long idleMs, long intervalMs, int probes) {
        delegate().keepAlive(idleMs, intervalMs, probes);
    }

    @Override
    public final Address translate(Address node) {
        return delegate().translate(node);
    }

    @Override
    public final Address translateBack(Address mapped) {
        return delegate().translateBack(mapped);
    }

    final void setTlsFailure(Exception cause) {
        tlsFailure = String.valueOf(cause.getMessage());
    }

    @Override
    public final String tlsFailure() {
        return tlsFailure;
    }
}
