package io.clusterjar;

import io.clusterjar.internal.managed.EndpointRecord;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A fixed address that leads to changing nodes, like the DNS name of a managed service. When the nodes change, new
 * connections follow after the configured lag. Open connections stay on their node.
 *
 * <pre>{@code
 * EmbeddedRedis redis = EmbeddedRedis.builder().replicas(1).stableEndpoints(Duration.ofSeconds(5)).start();
 * new Jedis(redis.primaryEndpoint().host(), redis.primaryEndpoint().port());
 * }</pre>
 *
 * <p>The endpoint is not a proxy: the node itself serves the connection. TLS and faults therefore apply as they do to a
 * direct connection. Thread-safe. The port is closed with the deployment.
 *
 * <p>A node is available unless it is down, paused, loading or isolated, or is a replica that has never synced.
 *
 * @see EmbeddedRedisBuilder#stableEndpoints
 * @see EmbeddedClusterBuilder#stableEndpoints
 * @since 0.1.0
 */
public final class StableEndpoint {
    private final RedisDeployment deployment;
    private final EndpointRecord record;

    StableEndpoint(RedisDeployment deployment, EndpointRecord record) {
        this.deployment = deployment;
        this.record = record;
    }

    /**
     * Returns {@code primary-endpoint}, {@code reader-endpoint} or {@code configuration-endpoint}. A simulated
     * application can use it as a host name, which resolves to a different IP address for each node.
     */
    public String name() {
        return record.name();
    }

    /** Returns the host, which is {@code 127.0.0.1}. */
    public String host() {
        return record.floating().address().host();
    }

    /** Returns the port. It is a free port chosen at the start, and never changes. */
    public int port() {
        return record.floating().address().port();
    }

    /** Returns the address as {@code host:port}. */
    public String address() {
        return record.floating().address().toString();
    }

    /**
     * Returns the endpoint's address for the clients of a view, as {@code host:port}.
     *
     * @throws IllegalArgumentException if the view belongs to another deployment
     * @throws DeploymentClosedException if the deployment is closed
     */
    public String addressIn(ClientView view) {
        String client = deployment.endpointName(Objects.requireNonNull(view, "view"));
        deployment.internal().checkOpen();
        return deployment
                .internal()
                .callAtSafepoint(() -> record.floating().addressFor(client))
                .toString();
    }

    /**
     * Returns the nodes that new connections reach now, in turn. During the lag these are still the previous nodes,
     * which may be down. The list omits an address that no node has any longer.
     */
    public List<ClusterNode> nodes() {
        return deployment
                .internal()
                .queryEvenIfClosed(() -> record.floating().targets().stream()
                        .map(deployment.internal().serverRegistry()::nodeAt)
                        .flatMap(Optional::stream)
                        .map(deployment::nodeHandle)
                        .toList());
    }

    @Override
    public String toString() {
        return name() + " (" + address() + ")";
    }
}
