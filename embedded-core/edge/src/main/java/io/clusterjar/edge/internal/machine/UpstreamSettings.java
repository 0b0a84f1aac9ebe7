package io.clusterjar.edge.internal.machine;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.internal.client.SocketConnection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The address and credentials of a server outside the site. Thread-safe.
 *
 * @param checksHostName false if no TLS link to the server checks its name, even one that a file configures
 */
public record UpstreamSettings(
        String host,
        int port,
        @Nullable String user,
        @Nullable String password,
        @Nullable UpstreamTls tls,
        boolean checksHostName) {

    public UpstreamSettings(
            String host, int port, @Nullable String user, @Nullable String password, @Nullable UpstreamTls tls) {
        this(host, port, user, password, tls, true);
    }

    /**
     * Returns the options of a connection. Each call reads the TLS files, so it sees renewed certificates.
     *
     * @throws IllegalArgumentException if a TLS file is missing or invalid, and no earlier call has loaded them
     */
    public SocketConnection.Options options(int timeoutMs, int maxReplyBytes) {
        List<String> credentials =
                password == null ? List.of() : user == null ? List.of(password) : List.of(user, password);
        return new SocketConnection.Options(
                timeoutMs,
                maxReplyBytes,
                new SocketConnection.Login(credentials, true),
                tls == null ? null : tls.forClientOf(host));
    }

    /** Returns {@code host:port}, without the credentials. */
    @Override
    public String toString() {
        return new Address(host, port).toBracketedString();
    }
}
