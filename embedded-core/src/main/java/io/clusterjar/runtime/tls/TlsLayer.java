package io.clusterjar.runtime.tls;

import io.clusterjar.net.Address;
import io.clusterjar.net.Net;
import io.clusterjar.net.Stream;
import io.clusterjar.net.StreamHandler;
import java.util.function.Function;

/** Wraps a node's streams in TLS. Confined to the node's loop. */
public final class TlsLayer {
    private final TlsContexts contexts;
    private final TlsBuffers buffers = new TlsBuffers();
    private final Aside aside;

    /** Creates a layer that runs handshake computations on {@code executor}. */
    public TlsLayer(TlsContexts contexts, Aside aside) {
        this.contexts = contexts;
        this.aside = aside;
    }

    /** Wraps an accepted stream, and returns the handler for the underlying stream. */
    public StreamHandler accept(Stream stream, Net.StreamAcceptor acceptor) {
        TlsStream secured = new TlsStream(contexts.engineToAccept(), buffers, aside);
        secured.over(stream);
        secured.handledBy(acceptor.onAccept(secured));
        return secured;
    }

    /**
     * Opens a TLS stream.
     *
     * @param opening opens the underlying stream with the given handler
     */
    public Stream connect(Address to, StreamHandler handler, Function<StreamHandler, Stream> opening) {
        TlsStream secured = new TlsStream(contexts.engineToConnect(to.host(), to.port()), buffers, aside);
        secured.handledBy(handler);
        secured.over(opening.apply(secured));
        return secured;
    }
}
