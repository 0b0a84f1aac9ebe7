package io.clusterjar.spring;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails;
import org.springframework.boot.ssl.SslBundle;

/**
 * Registers the connection details for Spring Boot 4. A separate class, because {@code spring-boot-data-redis} is
 * optional.
 */
final class ConnectionDetailsBean {
    private ConnectionDetailsBean() {}

    static void register(ConfigurableListableBeanFactory beans, RedisDeployment deployment, Login login, int database) {
        SslBundle ssl = Certificates.of(deployment);
        DataRedisConnectionDetails details;
        if (deployment instanceof EmbeddedCluster) {
            details = new OfCluster(
                    login,
                    ssl,
                    deployment.nodes().stream()
                            .map(node -> new DataRedisConnectionDetails.Node(node.host(), node.port()))
                            .toList());
        } else if (deployment instanceof EmbeddedSentinel redis) {
            details = new OfSentinel(login, ssl, new Sentinels(redis, database));
        } else {
            ClusterNode master = deployment.node(0);
            details = new OfStandalone(
                    login, ssl, DataRedisConnectionDetails.Standalone.of(master.host(), master.port(), database));
        }
        beans.registerSingleton("embeddedRedisConnectionDetails", details);
    }

    /** The credentials and certificates common to all topologies. */
    private interface Details extends DataRedisConnectionDetails {
        Login login();

        @Nullable
        SslBundle ssl();

        @Override
        default @Nullable String getUsername() {
            return login().user();
        }

        @Override
        default @Nullable String getPassword() {
            return login().password().isEmpty() ? null : login().password();
        }

        @Override
        default @Nullable SslBundle getSslBundle() {
            return ssl();
        }
    }

    private record OfCluster(Login login, @Nullable SslBundle ssl, List<DataRedisConnectionDetails.Node> nodes)
            implements Details {
        @Override
        public Cluster getCluster() {
            return this::nodes;
        }
    }

    private record Sentinels(EmbeddedSentinel redis, int database) implements DataRedisConnectionDetails.Sentinel {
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
            return null;
        }

        @Override
        public @Nullable String getPassword() {
            return redis.sentinelPassword().isEmpty() ? null : redis.sentinelPassword();
        }
    }

    private record OfSentinel(Login login, @Nullable SslBundle ssl, Sentinel sentinel) implements Details {
        @Override
        public Sentinel getSentinel() {
            return sentinel;
        }
    }

    private record OfStandalone(Login login, @Nullable SslBundle ssl, Standalone standalone) implements Details {
        @Override
        public Standalone getStandalone() {
            return standalone;
        }
    }
}
