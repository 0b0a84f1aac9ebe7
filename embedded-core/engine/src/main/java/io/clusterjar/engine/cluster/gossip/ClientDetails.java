package io.clusterjar.engine.cluster.gossip;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.profile.ClusterFeature;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.util.IpLiterals;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The settings that a Valkey node gossips only so that its peers can pass them to clients. An empty string or 0 means
 * that the setting is absent. Each is one ping extension and one auxiliary field in {@code nodes.conf}.
 *
 * @param ipv4 {@code cluster-announce-client-ipv4}
 * @param ipv6 {@code cluster-announce-client-ipv6}
 * @param port {@code cluster-announce-client-port}
 * @param tlsPort {@code cluster-announce-client-tls-port}
 * @param zone {@code availability-zone}
 */
public record ClientDetails(String ipv4, String ipv6, int port, int tlsPort, String zone) {
    public static final ClientDetails NONE = new ClientDetails("", "", 0, 0, "");

    private static final int EXT_IPV4 = 4;
    private static final int EXT_IPV6 = 5;
    private static final int EXT_PORT = 6;
    private static final int EXT_TLS_PORT = 7;
    private static final int EXT_ZONE = 8;
    private static final int PORT_BYTES = 8;

    /** Drops texts that would corrupt {@code nodes.conf}. Redis 8 uses extension 4 for other data. */
    public ClientDetails {
        ipv4 = ipv4.isEmpty() || IpLiterals.isLiteral(ipv4) ? ipv4 : "";
        ipv6 = ipv6.isEmpty() || IpLiterals.isLiteral(ipv6) ? ipv6 : "";
        zone = NodeIds.isSafeText(zone) ? zone : "";
    }

    /** Returns the details that a node with this configuration announces. */
    public static ClientDetails of(ServerConfig config) {
        if (!config.profile().has(ClusterFeature.CLIENT_ADDRESSES)) {
            return NONE;
        }
        return new ClientDetails(
                        config.text(ConfigKey.CLUSTER_ANNOUNCE_CLIENT_IPV4),
                        config.text(ConfigKey.CLUSTER_ANNOUNCE_CLIENT_IPV6),
                        config.integer(ConfigKey.CLUSTER_ANNOUNCE_CLIENT_PORT),
                        config.integer(ConfigKey.CLUSTER_ANNOUNCE_CLIENT_TLS_PORT),
                        config.text(ConfigKey.AVAILABILITY_ZONE))
                .knownTo(config.profile());
    }

    public boolean isEmpty() {
        return ipv4.isEmpty() && ipv6.isEmpty() && port == 0 && tlsPort == 0 && zone.isEmpty();
    }

    /** Returns the part of these details that a version understands. */
    public ClientDetails knownTo(ServerProfile profile) {
        if (isEmpty() || !profile.has(ClusterFeature.CLIENT_ADDRESSES)) {
            return NONE;
        }
        return profile.has(ClusterFeature.CLIENT_PORTS_AND_ZONE) ? this : new ClientDetails(ipv4, ipv6, 0, 0, "");
    }

    // ---- ping extensions

    int extensionCount() {
        return (ipv4.isEmpty() ? 0 : 1)
                + (ipv6.isEmpty() ? 0 : 1)
                + (port == 0 ? 0 : 1)
                + (tlsPort == 0 ? 0 : 1)
                + (zone.isEmpty() ? 0 : 1);
    }

    int extensionBytes() {
        int ports = (port == 0 ? 0 : PORT_BYTES) + (tlsPort == 0 ? 0 : PORT_BYTES);
        return extensionCount() * BusCodec.EXT_HEADER_BYTES + bytesOf(ipv4) + bytesOf(ipv6) + ports + bytesOf(zone);
    }

    private static int bytesOf(String text) {
        return text.isEmpty() ? 0 : BusCodec.padded(text.length() + 1);
    }

    /** Writes the extensions into zeroed bytes and returns the offset after them. */
    int writeExtensions(byte[] out, int offset) {
        int at = writeText(out, offset, EXT_IPV4, ipv4);
        at = writeText(out, at, EXT_IPV6, ipv6);
        at = writePort(out, at, EXT_PORT, port);
        at = writePort(out, at, EXT_TLS_PORT, tlsPort);
        return writeText(out, at, EXT_ZONE, zone);
    }

    private static int writeText(byte[] out, int offset, int type, String text) {
        if (text.isEmpty()) {
            return offset;
        }
        int at = BusCodec.extension(out, offset, type, bytesOf(text));
        BusCodec.putText(out, at, text, text.length());
        return at + bytesOf(text);
    }

    private static int writePort(byte[] out, int offset, int type, int value) {
        if (value == 0) {
            return offset;
        }
        int at = BusCodec.extension(out, offset, type, PORT_BYTES);
        BusCodec.putShort(out, at, value);
        return at + PORT_BYTES;
    }

    /** Returns these details with a received extension applied. Unknown and truncated extensions are skipped. */
    ClientDetails withExtension(int type, byte[] in, int at, int bytes) {
        if (bytes < PORT_BYTES) {
            return this;
        }
        return switch (type) {
            case EXT_IPV4 -> new ClientDetails(BusCodec.getText(in, at, bytes), ipv6, port, tlsPort, zone);
            case EXT_IPV6 -> new ClientDetails(ipv4, BusCodec.getText(in, at, bytes), port, tlsPort, zone);
            case EXT_PORT -> new ClientDetails(ipv4, ipv6, BusCodec.getShort(in, at), tlsPort, zone);
            case EXT_TLS_PORT -> new ClientDetails(ipv4, ipv6, port, BusCodec.getShort(in, at), zone);
            case EXT_ZONE -> new ClientDetails(ipv4, ipv6, port, tlsPort, BusCodec.getText(in, at, bytes));
            default -> this;
        };
    }

    // ---- nodes.conf

    void appendFields(StringBuilder line) {
        if (!zone.isEmpty()) {
            line.append(",availability-zone=").append(zone);
        }
        if (tlsPort != 0) {
            line.append(",client-tls-port=").append(tlsPort);
        }
        if (port != 0) {
            line.append(",client-tcp-port=").append(port);
        }
        if (!ipv6.isEmpty()) {
            line.append(",client-ipv6=").append(ipv6);
        }
        if (!ipv4.isEmpty()) {
            line.append(",client-ipv4=").append(ipv4);
        }
    }

    /** Returns these details with a field applied, or null if the version does not know the field. */
    @Nullable
    ClientDetails withField(String name, String value, ServerProfile profile, ToIntFunction<String> ports) {
        boolean addresses = profile.has(ClusterFeature.CLIENT_ADDRESSES);
        boolean all = profile.has(ClusterFeature.CLIENT_PORTS_AND_ZONE);
        return switch (name) {
            case "client-ipv4" -> addresses ? new ClientDetails(value, ipv6, port, tlsPort, zone) : null;
            case "client-ipv6" -> addresses ? new ClientDetails(ipv4, value, port, tlsPort, zone) : null;
            case "client-tcp-port" ->
                all ? new ClientDetails(ipv4, ipv6, ports.applyAsInt(value), tlsPort, zone) : null;
            case "client-tls-port" -> all ? new ClientDetails(ipv4, ipv6, port, ports.applyAsInt(value), zone) : null;
            case "availability-zone" -> all ? new ClientDetails(ipv4, ipv6, port, tlsPort, value) : null;
            default -> null;
        };
    }
}
