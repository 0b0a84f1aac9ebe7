package io.clusterjar.engine.cluster;

import io.clusterjar.engine.cluster.gossip.ClientDetails;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A node's address as reported to one client, translated if the client connects through its own network endpoint.
 *
 * @param ip the IP address, or empty if the node does not know its own yet
 * @param port the client port; the TLS port for a TLS client
 * @param hostname the announced hostname, or empty
 * @param preference the value of {@code cluster-preferred-endpoint-type}
 */
record AdvertisedAddress(String ip, int port, String hostname, Preference preference) {
    /** The values of {@code cluster-preferred-endpoint-type}, in the order of the configuration. */
    enum Preference {
        IP,
        HOSTNAME,
        UNKNOWN
    }

    private static final Preference[] PREFERENCES = Preference.values();

    static AdvertisedAddress of(KnownNode node, Connection client, ServerConfig config) {
        Stream stream = client.stream();
        boolean tls = stream == null ? config.flag(ConfigKey.TLS_CLUSTER) : client.usesTls();
        Address address = translated(node, clientPort(node, tls), stream);
        Preference preference = PREFERENCES[config.integer(ConfigKey.CLUSTER_PREFERRED_ENDPOINT_TYPE)];
        return new AdvertisedAddress(address.host(), address.port(), node.hostname(), preference);
    }

    /** Returns a port of {@code node} as {@code client} sees it, or 0. */
    static int port(KnownNode node, boolean tls, Connection client) {
        int port = node.port(tls);
        return port == 0
                ? 0
                : translated(node, clientPort(node, tls), client.stream()).port();
    }

    private static int clientPort(KnownNode node, boolean tls) {
        int announced =
                tls ? node.clientDetails().tlsPort() : node.clientDetails().port();
        return announced != 0 ? announced : node.port(tls);
    }

    /** Returns the IP address that the node announces to clients of this address family, or else its own. */
    private static String clientIp(KnownNode node, @Nullable Stream stream) {
        ClientDetails details = node.clientDetails();
        if (details.isEmpty()) {
            return node.ip();
        }
        String announced = stream != null && stream.remote().host().contains(":") ? details.ipv6() : details.ipv4();
        return announced.isEmpty() ? node.ip() : announced;
    }

    private static Address translated(KnownNode node, int port, @Nullable Stream stream) {
        Address actual = new Address(clientIp(node, stream), port);
        return stream == null || node.ip().isEmpty() ? actual : stream.translate(actual);
    }

    /** Returns the endpoint used in redirects. */
    String preferredText() {
        return switch (preference) {
            case IP -> ip;
            case HOSTNAME -> hostname.isEmpty() ? "?" : hostname;
            case UNKNOWN -> "";
        };
    }

    /** Returns the endpoint used in {@code CLUSTER SLOTS}. Null means that the client should reuse its current host. */
    @Nullable
    String preferredOrNull() {
        return preference == Preference.UNKNOWN ? null : preferredText();
    }
}
