package io.clusterjar.control;

import static java.util.Objects.requireNonNull;

import io.clusterjar.RedisDeployment;
import io.clusterjar.control.http.Guard;
import io.clusterjar.control.http.HttpFrontend;
import io.clusterjar.control.http.Limits;
import io.clusterjar.control.http.Router;
import io.clusterjar.control.session.ApiException;
import io.clusterjar.control.session.Session;
import io.clusterjar.engine.util.IpLiterals;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Serves the HTTP control API and the live console of a running deployment. Thread-safe. Its threads
 * are daemons, so a server that is not closed does not keep the JVM alive.
 *
 * <pre>{@code
 * try (ControlServer server = ControlServer.start(cluster)) {
 *     System.out.println(server.consoleUri());
 * }
 * }</pre>
 *
 * <p>The server protects the deployment from other web pages:
 *
 * <ul>
 *   <li>{@code Host} must be {@code localhost}, {@code 127.0.0.1}, {@code [::1]}, the configured host or an
 *       {@linkplain Builder#allowHost allowed name}. This prevents DNS rebinding. A server that listens beyond loopback
 *       also accepts any IP address. The port is not checked, so port forwarding works.
 *   <li>An {@code Origin} header must name the same host and port as {@code Host}. There are no CORS headers, so other
 *       web pages cannot call the API.
 *   <li>Every response forbids caching and content sniffing. Its content security policy allows only the server's own
 *       scripts and style sheets, and no inline code.
 *   <li>The token is compared in constant time.
 * </ul>
 */
public final class ControlServer implements AutoCloseable {
    private static final String LOOPBACK = "127.0.0.1";
    private static final int TOKEN_BYTES = 24;

    private final Session session;
    private final HttpFrontend frontend;
    private final String token;
    private final URI uri;

    private ControlServer(Builder builder) {
        token = builder.token != null ? builder.token : randomToken();
        session = new Session(builder.deployment);
        try {
            InetAddress address = InetAddress.getByName(builder.host);
            List<String> hosts = new ArrayList<>(builder.allowedHosts);
            hosts.add(builder.host);
            frontend = new HttpFrontend(
                    new InetSocketAddress(address, builder.port),
                    new Guard(token, hosts, !address.isLoopbackAddress()),
                    Limits.DEFAULT,
                    new Router(Routes.all()),
                    session);
            uri = URI.create(
                    "http://" + (address.isAnyLocalAddress() ? LOOPBACK : builder.host) + ":" + frontend.port());
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "The control API cannot listen on " + builder.host + ":" + builder.port + ": " + e.getMessage(), e);
        }
    }

    /** Starts a server on a free loopback port, with a random token. */
    public static ControlServer start(RedisDeployment deployment) {
        return builder(deployment).start();
    }

    /** Returns a builder for a server with another address or token. */
    public static Builder builder(RedisDeployment deployment) {
        return new Builder(requireNonNull(deployment, "deployment"));
    }

    /** Returns the base address without a trailing slash, such as {@code http://127.0.0.1:49152}. */
    public URI uri() {
        return uri;
    }

    /** Returns the token that requests send as {@code Authorization: Bearer TOKEN}. */
    public String token() {
        return token;
    }

    /** Returns the address of the console. Its fragment contains the token. */
    public URI consoleUri() {
        return URI.create(uri + "/#token=" + token);
    }

    /** Ends all requests, writers and the running demo. The deployment keeps running, with its active faults. */
    @Override
    public void close() {
        try {
            frontend.close();
        } finally {
            session.close();
        }
    }

    Session session() {
        return session;
    }

    private static String randomToken() {
        byte[] bytes = new byte[TOKEN_BYTES];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** The options of a {@link ControlServer}. */
    public static final class Builder {
        private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9._~-]{1,256}");
        private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1,253}");

        private final RedisDeployment deployment;
        private final List<String> allowedHosts = new ArrayList<>();
        private String host = LOOPBACK;
        private int port;
        private @Nullable String token;

        private Builder(RedisDeployment deployment) {
            this.deployment = deployment;
        }

        /**
         * Sets the host name or IP address to listen on. The default is {@code 127.0.0.1}. The server does not encrypt,
         * so use another address only on a trusted network.
         */
        public Builder host(String host) {
            this.host = checkHost(host);
            return this;
        }

        /** Sets the port. The default, 0, selects a free port. */
        public Builder port(int port) {
            if (port < 0 || port > 65_535) {
                throw new IllegalArgumentException("port=" + port + " is not within 0 to 65535");
            }
            this.port = port;
            return this;
        }

        /** Sets the token: 1 to 256 letters, digits and {@code . _ ~ -}. The default is 192 random bits. */
        public Builder token(String token) {
            if (!TOKEN.matcher(requireNonNull(token, "token")).matches()) {
                throw new IllegalArgumentException("token must consist of 1 to 256 letters, digits and . _ ~ -");
            }
            this.token = token;
            return this;
        }

        /** Accepts another name in the {@code Host} header, such as the name of a container. It has no port. */
        public Builder allowHost(String host) {
            allowedHosts.add(checkHost(host));
            return this;
        }

        /**
         * Starts the server. The caller must close it.
         *
         * @throws UncheckedIOException if the address cannot be bound
         */
        public ControlServer start() {
            return new ControlServer(this);
        }

        private static String checkHost(String host) {
            if (!NAME.matcher(requireNonNull(host, "host")).matches()
                    && !IpLiterals.isIpv6(host.replaceFirst("^\\[(.*)]$", "$1"))) {
                throw new IllegalArgumentException(
                        "host=" + ApiException.quote(host) + " is not a host name or IP address without a port");
            }
            return host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host;
        }
    }
}
