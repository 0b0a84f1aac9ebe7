package io.clusterjar.engine.proxy.twemproxy;

import io.clusterjar.engine.proxy.DisconnectReason;
import io.clusterjar.engine.proxy.Upstream;
import io.clusterjar.engine.proxy.UpstreamRequest;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Fifo;

/** A server of a twemproxy pool, with its connections and statistics. */
final class Backend implements Upstream.Owner {
    final BackendConfig config;
    final int index;

    private final TwemproxyPool pool;
    /** Least recently used first. */
    private final Fifo<Upstream> links = new Fifo<>();

    /** Consecutive failures since the last reply. */
    private int failures;

    /** End of the ejection, or 0. */
    private long ejectedUntilNs;

    long eofCount;
    long errors;
    long timeouts;
    long ejectedAtUs;
    long requests;
    long requestBytes;
    long responses;
    long responseBytes;

    Backend(TwemproxyPool pool, BackendConfig config, int index) {
        this.pool = pool;
        this.config = config;
        this.index = index;
    }

    /** Sends a request, round-robin over up to {@code server_connections} connections. */
    void send(UpstreamRequest pending, byte[] buffer, int offset, int length) {
        requests++;
        requestBytes += length;
        nextLink().send(pending, buffer, offset, length);
    }

    private Upstream nextLink() {
        if (links.size() < pool.config.serverConnections) {
            return connect();
        }
        Upstream link = links.remove();
        links.add(link);
        return link;
    }

    Upstream connect() {
        Upstream link = pool.connect(this);
        links.add(link);
        return link;
    }

    boolean isEjected(long nowNs) {
        return ejectedUntilNs > nowNs;
    }

    /** Returns true while a connection is being established or a request has no reply. */
    boolean isAwaited() {
        return connections() < linkCount() || queued(true) > 0;
    }

    long ejectedUntilNs() {
        return ejectedUntilNs;
    }

    @Override
    public void onOpen(Upstream link) {}

    @Override
    public void onBytes(Upstream link, int count) {}

    @Override
    public boolean intercept(Upstream link, byte[] buffer, int offset, int length) {
        if (buffer[offset] == '-' && isFailure(buffer, offset, length)) {
            link.fail(DisconnectReason.PROTOCOL_ERROR);
            return true;
        }
        if (!(link.oldestPending() instanceof TwemproxyPool.Handshake)) {
            responses++;
            responseBytes += length;
            failures = 0;
        }
        return false;
    }

    /** Returns true for the errors that twemproxy treats as a lost connection. */
    private static boolean isFailure(byte[] buffer, int offset, int length) {
        return Bytes.startsWith(buffer, offset, length, "-OOM ")
                || Bytes.startsWith(buffer, offset, length, "-BUSY ")
                || Bytes.startsWith(buffer, offset, length, "-LOADING ");
    }

    @Override
    public void onDisconnect(Upstream link, DisconnectReason reason) {
        if (!removeLink(link)) {
            return; // aborted by a reset, so not a server failure
        }
        switch (reason) {
            case CLOSED -> eofCount++;
            case TIMED_OUT -> timeouts++;
            default -> errors++;
        }
        if (pool.config.autoEjectHosts && ++failures >= pool.config.serverFailureLimit) {
            failures = 0;
            ejectedUntilNs = pool.ejectionEndNs();
            ejectedAtUs = pool.ports.clock().nowUs();
            pool.onEjected();
        }
    }

    private boolean removeLink(Upstream link) {
        boolean found = false;
        for (int i = links.size(); i > 0; i--) {
            Upstream other = links.remove();
            if (other == link) {
                found = true;
            } else {
                links.add(other);
            }
        }
        return found;
    }

    /**
     * Clears the failure state and aborts all connections. Otherwise a late close would count as a failure, or a
     * connection would wait for TCP to retransmit black-holed data.
     */
    void reset() {
        failures = 0;
        ejectedUntilNs = 0;
        for (Upstream link = links.poll(); link != null; link = links.poll()) {
            link.abort();
        }
    }

    void close() {
        for (Upstream link = links.poll(); link != null; link = links.poll()) {
            link.close();
        }
    }

    // ---- statistics

    /** Returns the number of connections, including those still connecting. */
    int linkCount() {
        return links.size();
    }

    int connections() {
        int open = 0;
        for (int i = 0; i < links.size(); i++) {
            open += links.get(i).isOpen() ? 1 : 0;
        }
        return open;
    }

    /** Counts the pending requests on open connections if {@code sent} is true, otherwise on those still connecting. */
    int queued(boolean sent) {
        int count = 0;
        for (int i = 0; i < links.size(); i++) {
            count += links.get(i).isOpen() == sent ? links.get(i).pendingCount() : 0;
        }
        return count;
    }

    long queuedBytes(boolean sent) {
        long bytes = 0;
        for (int i = 0; i < links.size(); i++) {
            bytes += links.get(i).isOpen() == sent ? links.get(i).pendingBytes() : 0;
        }
        return bytes;
    }
}
