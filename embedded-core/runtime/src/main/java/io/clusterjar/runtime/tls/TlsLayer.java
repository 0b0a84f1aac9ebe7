package io.clusterjar.runtime.tls;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.port.net.StreamHandler;
import java.util.function.Function;

/** Wraps a node's streams in TLS. Confined to the node's loop. */
public final class TlsLayer {
    private final RenewableContexts contexts;
    private final TlsBuffers buffers = new TlsBuffers();
    private final BackgroundExecutor executor;

    /** Creates a layer that runs handshake computations on {@code executor}. */
    public TlsLayer(RenewableContexts contexts, BackgroundExecutor executor) {
        this.contexts = contexts;
        this.executor = executor;
    }

    public LoadedCertificates certificates() {
        return contexts.certificates();
    }

    /** Wraps an accepted stream, and returns the handler for the underlying stream. */
    public StreamHandler accept(Stream stream, boolean isBus, Net.StreamAcceptor acceptor) {
        TlsStream secured = new TlsStream(contexts.current().newServerEngine(isBus), buffers, executor);
        secured.setDelegate(stream);
        secured.setHandler(acceptor.onAccept(secured));
        return secured;
    }

    /**
     * Opens a TLS stream.
     *
     * @param connector opens the underlying stream with the given handler
     */
    public Stream connect(Address to, StreamHandler handler, Function<StreamHandler, Stream> connector) {
        TlsStream secured = new TlsStream(contexts.current().newClientEngine(to.host(), to.port()), buffers, executor);
        secured.setHandler(handler);
        secured.setDelegate(connector.apply(secured));
        return secured;
    }
}
