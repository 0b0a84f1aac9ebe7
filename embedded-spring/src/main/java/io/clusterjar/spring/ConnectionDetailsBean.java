package io.clusterjar.spring;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails;
import org.springframework.boot.ssl.SslBundle;

/**
 * Creates the connection details for Spring Boot 4. A separate class, because {@code spring-boot-data-redis} is
 * optional.
 */
final class ConnectionDetailsBean {
    private ConnectionDetailsBean() {}

    static Object create(RedisDeployment deployment, ClientCredentials credentials, int database) {
        SslBundle ssl = SslBundleFactory.of(deployment);
        DataRedisConnectionDetails details;
        if (deployment instanceof EmbeddedCluster) {
            details = new ClusterDetails(
                    credentials,
                    ssl,
                    SeedAddress.of(deployment).stream()
                            .map(node -> new DataRedisConnectionDetails.Node(node.host(), node.port()))
                            .toList());
        } else if (deployment instanceof EmbeddedSentinel redis) {
            details = new SentinelDetails(credentials, ssl, new SentinelGroup(redis, database));
        } else {
            SeedAddress master = SeedAddress.of(deployment).get(0);
            details = new StandaloneDetails(
                    credentials, ssl, DataRedisConnectionDetails.Standalone.of(master.host(), master.port(), database));
        }
        return details;
    }

    /** The credentials and certificates common to all topologies. */
    private interface Details extends DataRedisConnectionDetails {
        ClientCredentials credentials();

        @Nullable
        SslBundle ssl();

        @Override
        default @Nullable String getUsername() {
            return credentials().user();
        }

        @Override
        default @Nullable String getPassword() {
            return credentials().password().isEmpty() ? null : credentials().password();
        }

        @Override
        default @Nullable SslBundle getSslBundle() {
            return ssl();
        }
    }

    private record ClusterDetails(
            ClientCredentials credentials, @Nullable SslBundle ssl, List<DataRedisConnectionDetails.Node> nodes)
            implements Details {
        @Override
        public Cluster getCluster() {
            return this::nodes;
        }
    }

    private record SentinelGroup(EmbeddedSentinel redis, int database) implements DataRedisConnectionDetails.Sentinel {
        @Override
        public int getDatabase() {
            return database;
        }

        @Override
        public String getMaster() {
            return redis.masterNames().get(0);
        }

        @Override
        public List<DataRedisConnectionDetails.Node> getNodes() {
            return redis.sentinels().stream()
                    .map(sentinel -> new DataRedisConnectionDetails.Node(sentinel.host(), sentinel.port()))
                    .toList();
        }

        @Override
        public @Nullable String getUsername() {
            return ClientCredentials.ofSentinels(redis).user();
        }

        @Override
        public @Nullable String getPassword() {
            return redis.sentinelPassword().isEmpty() ? null : redis.sentinelPassword();
        }
    }

    private record SentinelDetails(
            ClientCredentials credentials, @Nullable SslBundle ssl, Sentinel sentinel) implements Details {
        @Override
        public Sentinel getSentinel() {
            return sentinel;
        }
    }

    private record StandaloneDetails(
            ClientCredentials credentials, @Nullable SslBundle ssl, Standalone standalone) implements Details {
        @Override
        public Standalone getStandalone() {
            return standalone;
        }
    }
}
