package io.clusterjar.edge;

import io.clusterjar.edge.internal.machine.TlsFiles;
import io.clusterjar.edge.internal.machine.UpstreamSettings;
import io.clusterjar.edge.internal.machine.UpstreamTls;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The address and credentials of a central Redis or Valkey server. Immutable: each option returns a copy.
 *
 * <pre>{@code
 * Upstream central = Upstream.at("central.example.com", 6379).password(password).tls(Path.of("ca.crt"));
 * }</pre>
 *
 * @since 0.1.0
 */
public final class Upstream {
    private static final int MAX_PORT = 65535;

    /** The address and the login, without TLS. */
    private final UpstreamSettings plain;

    private final @Nullable TlsFiles tls;
    /** Null for the default, which depends on the kind of server. */
    private final @Nullable Boolean checksHostName;

    private Upstream(UpstreamSettings plain, @Nullable TlsFiles tls, @Nullable Boolean checksHostName) {
        this.plain = plain;
        this.tls = tls;
        this.checksHostName = checksHostName;
    }

    /** Returns the server at a host name or IP address. The name is resolved for each connection. */
    public static Upstream at(String host, int port) {
        Objects.requireNonNull(host, "host");
        boolean isBracketed = host.startsWith("[") && host.endsWith("]");
        String name = isBracketed ? host.substring(1, host.length() - 1) : host;
        boolean hasPort = name.indexOf(':') >= 0 && name.indexOf(':') == name.lastIndexOf(':');
        if (hasPort || !name.matches("[\\w.:%-]+")) {
            throw new IllegalArgumentException(
                    "host=" + host + " is not a host name or an IP address. Leave out the scheme and the port");
        }
        if (port < 1 || port > MAX_PORT) {
            throw new IllegalArgumentException("port=" + port + " is not within 1 to " + MAX_PORT);
        }
        return new Upstream(new UpstreamSettings(name, port, null, null, null), null, null);
    }

    /** Authenticates as the default user. */
    public Upstream password(String password) {
        return withLogin(null, password);
    }

    /** Authenticates as an ACL user. */
    public Upstream user(String name, String password) {
        if (Objects.requireNonNull(name, "name").isEmpty()) {
            throw new IllegalArgumentException("user is empty. Use password(..) for the default user");
        }
        return withLogin(name, password);
    }

    private Upstream withLogin(@Nullable String user, String password) {
        if (Objects.requireNonNull(password, "password").isBlank()) {
            throw new IllegalArgumentException("password is empty. Leave it out if the upstream server has none");
        }
        return new Upstream(new UpstreamSettings(host(), port(), user, password, null), tls, checksHostName);
    }

    /**
     * Connects with TLS, without a client certificate. The server's certificate must be signed by the CA. That of a
     * central server must also be issued for {@link #host()}; see {@link #checkingHostName(boolean)}.
     *
     * @param caCertificate a PEM file
     */
    public Upstream tls(Path caCertificate) {
        return withTls(new TlsFiles(null, null, Objects.requireNonNull(caCertificate, "caCertificate")));
    }

    /** Connects with TLS like {@link #tls(Path)}, and presents a client certificate. All files are PEM files. */
    public Upstream tls(Path certificate, Path key, Path caCertificate) {
        return withTls(new TlsFiles(
                Objects.requireNonNull(certificate, "certificate"),
                Objects.requireNonNull(key, "key"),
                Objects.requireNonNull(caCertificate, "caCertificate")));
    }

    /**
     * Calls {@link #checkingHostName(boolean)} with true.
     *
     * @since 0.1.0
     */
    public Upstream checkingHostName() {
        return checkingHostName(true);
    }

    /**
     * Sets whether the server's certificate must be issued for {@link #host()}. The default is true for a replica and
     * an outbox, and false for {@link EdgeCluster}. Without the check, any server with a certificate of the CA receives
     * the login and the events, and can replace a replica's data.
     *
     * <p>When a cluster redirects to another name, the certificate of that node must have that name. When it redirects
     * to an IP address, the certificate must have that address, or the DNS name in {@link #host()}.
     *
     * <p>False also applies to the {@code tls-replication} of a configuration file. True needs one of the {@code tls}
     * methods. Otherwise the method that receives this instance throws {@link IllegalArgumentException}.
     *
     * @since 0.1.0
     */
    public Upstream checkingHostName(boolean enabled) {
        return new Upstream(plain, tls, enabled);
    }

    private Upstream withTls(TlsFiles files) {
        return new Upstream(plain, files, checksHostName);
    }

    /** Returns the host name or IP address. */
    public String host() {
        return plain.host();
    }

    /** Returns the port. */
    public int port() {
        return plain.port();
    }

    /** Returns the settings for a central server. */
    UpstreamSettings settings() {
        return settings(!Boolean.FALSE.equals(checksHostName));
    }

    /** Returns the settings for a machine of a site. Its CA is the site's own, and its address can change. */
    UpstreamSettings memberSettings() {
        return settings(Boolean.TRUE.equals(checksHostName));
    }

    private UpstreamSettings settings(boolean checks) {
        if (tls == null && Boolean.TRUE.equals(checksHostName)) {
            throw new IllegalArgumentException(
                    "checkingHostName() has no effect without TLS to " + this + ". Add tls(..), or remove it");
        }
        UpstreamTls secure = tls == null ? null : new UpstreamTls(tls, checks);
        return new UpstreamSettings(host(), port(), plain.user(), plain.password(), secure, checks);
    }

    /** Returns {@code host:port}, without the credentials. */
    @Override
    public String toString() {
        return plain.toString();
    }
}
