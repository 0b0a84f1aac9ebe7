package io.clusterjar.edge.internal.machine;

import io.clusterjar.engine.port.net.TlsSettings;
import io.clusterjar.internal.client.SocketConnection;
import io.clusterjar.runtime.tls.RenewableContexts;
import java.util.Objects;
import java.util.regex.Pattern;
import javax.net.ssl.SNIHostName;
import org.jspecify.annotations.Nullable;

/** The TLS options of the connections to a server, and the last usable content of their files. Thread-safe. */
public final class UpstreamTls {
    private static final String LABEL = "[a-zA-Z0-9]([a-zA-Z0-9-]{0,61}[a-zA-Z0-9])?";
    /** The names that TLS can send to a server. An IP address is none. */
    private static final Pattern SERVER_NAME = Pattern.compile("(?![0-9.]+$)(" + LABEL + "\\.)*" + LABEL);

    private final TlsSettings.Outgoing outgoing;
    private @Nullable RenewableContexts contexts;

    /** Reads no file yet. Without {@code checksHostName}, only the server's chain is verified, as in Redis. */
    public UpstreamTls(TlsFiles files, boolean checksHostName) {
        TlsSettings.KeyFiles client = new TlsSettings.KeyFiles(
                Objects.toString(files.certificate(), ""), Objects.toString(files.key(), ""), "");
        outgoing = new TlsSettings.Outgoing(client, files.ca().toString(), "", checksHostName);
    }

    TlsSettings.Outgoing outgoing() {
        return outgoing;
    }

    /**
     * Returns the options of a connection to a server, or to another node of its cluster. Redirects usually have IP
     * addresses, which certificates seldom list, so such a node may present a certificate for the configured host.
     */
    SocketConnection.Tls forClientOf(String configuredHost) {
        return new SocketConnection.Tls(
                renewed().clientContext(),
                outgoing.verifiesHost(),
                SERVER_NAME.matcher(configuredHost).matches() ? new SNIHostName(configuredHost) : null);
    }

    /**
     * Loads the files if they have changed and are usable.
     *
     * @throws IllegalArgumentException if they have never been usable
     */
    public synchronized RenewableContexts renewed() {
        if (contexts == null) {
            contexts = new RenewableContexts(TlsSettings.ofClient(outgoing));
        } else {
            contexts.renew();
        }
        return contexts;
    }
}
