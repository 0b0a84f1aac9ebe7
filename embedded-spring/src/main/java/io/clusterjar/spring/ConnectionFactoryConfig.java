package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.ClientAddresses;
import io.clusterjar.frameworks.ClientCredentials;
import io.clusterjar.frameworks.ConnectionInfo;
import io.clusterjar.frameworks.DeploymentMode;
import io.clusterjar.frameworks.RedisLibrary;
import io.clusterjar.frameworks.Reflected;
import io.clusterjar.frameworks.SeedAddress;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.env.Environment;
import org.springframework.data.redis.connection.NamedNode;
import org.springframework.data.redis.connection.RedisClusterConfiguration;
import org.springframework.data.redis.connection.RedisConfiguration;
import org.springframework.data.redis.connection.RedisConfiguration.ClusterConfiguration;
import org.springframework.data.redis.connection.RedisConfiguration.SentinelConfiguration;
import org.springframework.data.redis.connection.RedisConfiguration.StaticMasterReplicaConfiguration;
import org.springframework.data.redis.connection.RedisConfiguration.WithAuthentication;
import org.springframework.data.redis.connection.RedisConfiguration.WithDatabaseIndex;
import org.springframework.data.redis.connection.RedisNode;
import org.springframework.data.redis.connection.RedisPassword;
import org.springframework.data.redis.connection.RedisSentinelConfiguration;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.RedisStaticMasterReplicaConfiguration;

/**
 * The server configuration of a Lettuce or Jedis connection factory that has not started yet. It writes the factory's
 * fields, because no method replaces the configuration. The application's configuration beans are never changed, because
 * a further factory may use them.
 */
final class ConnectionFactoryConfig {
    private final DirectFieldAccessor fields;
    private final RedisConfiguration current;
    private final boolean lettuce;

    private ConnectionFactoryConfig(DirectFieldAccessor fields, RedisConfiguration current, boolean lettuce) {
        this.fields = fields;
        this.current = current;
        this.lettuce = lettuce;
    }

    /** Returns null for a mock, a proxy or another implementation. */
    static @Nullable ConnectionFactoryConfig of(Object factory) {
        return ClientAddresses.serversOf(factory) instanceof RedisConfiguration current
                ? new ConnectionFactoryConfig(
                        new DirectFieldAccessor(factory),
                        current,
                        ClientAddresses.libraryOf(factory) == RedisLibrary.LETTUCE)
                : null;
    }

    /** Makes the factory use the deployment. A configuration that already names the deployment is kept. */
    void redirectTo(RedisDeployment deployment, ListableBeanFactory beans, Environment environment) {
        RedisConfiguration own = reaches(current, deployment) ? ignoredBean(deployment, beans) : current;
        if (own != null) {
            RedisConfiguration replacement = create(deployment, own, environment);
            fields.setPropertyValue("configuration", replacement);
            if (replacement instanceof RedisStandaloneConfiguration) {
                fields.setPropertyValue("standaloneConfig", replacement);
            }
        }
        if (KeptSslBundle.isRequested(environment)) {
            return;
        }
        Object client = Objects.requireNonNull(fields.getPropertyValue("clientConfiguration"));
        boolean hasBundle = own == null;
        Object adjusted = lettuce
                ? ClientTls.Lettuce.adjust(client, deployment, hasBundle)
                : ClientTls.Jedis.adjust(client, deployment, hasBundle);
        if (adjusted != null) {
            new Reflected(fields.getWrappedInstance())
                    .setFinal("clientConfiguration", adjusted, "Applying the deployment's TLS settings");
        }
    }

    /**
     * Returns the bean with the application's ACL user, if Spring Boot has ignored it because the deployment has another
     * topology. Otherwise, returns null.
     */
    private @Nullable RedisConfiguration ignoredBean(RedisDeployment deployment, ListableBeanFactory beans) {
        Collection<RedisConfiguration> own =
                beans.getBeansOfType(RedisConfiguration.class, false, false).values();
        if (own.size() != 1 || loginOf(current).credentials().isDefinedIn(deployment)) {
            return null;
        }
        RedisConfiguration bean = own.iterator().next();
        return !bean.getClass().isInstance(current)
                        && loginOf(bean).credentials().isDefinedIn(deployment)
                ? bean
                : null;
    }

    private static boolean reaches(RedisConfiguration configuration, RedisDeployment deployment) {
        List<SeedAddress> addresses = ClientAddresses.ofServers(configuration);
        return !addresses.isEmpty() && addresses.stream().allMatch(address -> address.belongsTo(deployment));
    }

    private static ClientLogin loginOf(RedisConfiguration configuration) {
        return new ClientLogin(
                configuration instanceof WithAuthentication login
                        ? ClientCredentials.of(
                                login.getUsername(),
                                login.getPassword().map(String::new).orElse(null))
                        : ClientCredentials.of(null, null),
                configuration instanceof WithDatabaseIndex index ? index.getDatabase() : 0);
    }

    /** Returns a configuration for the deployment that keeps the other settings of {@code own}. */
    private static RedisConfiguration create(
            RedisDeployment deployment, RedisConfiguration own, Environment environment) {
        RedisConfiguration created = topologyOf(deployment, own, environment);
        ClientLogin login = loginOf(own).checkedIn(deployment);
        ((WithAuthentication) created).setUsername(login.credentials().user());
        ((WithAuthentication) created)
                .setPassword(RedisPassword.of(login.credentials().passwordOrNull()));
        if (created instanceof WithDatabaseIndex index) {
            index.setDatabase(login.database());
        }
        return created;
    }

    private static RedisConfiguration topologyOf(
            RedisDeployment deployment, RedisConfiguration own, Environment environment) {
        ConnectionInfo info = ConnectionInfo.of(deployment);
        List<SeedAddress> seeds = info.seeds();
        if (info.mode() == DeploymentMode.CLUSTER) {
            RedisClusterConfiguration cluster = new RedisClusterConfiguration();
            seeds.forEach(node -> cluster.addClusterNode(new RedisNode(node.host(), node.port())));
            if (own instanceof ClusterConfiguration original && original.getMaxRedirects() != null) {
                cluster.setMaxRedirects(original.getMaxRedirects());
            }
            return cluster;
        }
        if (info.mode() == DeploymentMode.SENTINEL) {
            RedisSentinelConfiguration sentinel = new RedisSentinelConfiguration();
            NamedNode named = own instanceof SentinelConfiguration original ? original.getMaster() : null;
            sentinel.master(
                    ConnectionProperties.masterName(deployment, environment, named == null ? null : named.getName()));
            info.sentinels().forEach(node -> sentinel.addSentinel(new RedisNode(node.host(), node.port())));
            ClientCredentials credentials = info.sentinelCredentials();
            sentinel.setSentinelUsername(credentials.user());
            sentinel.setSentinelPassword(RedisPassword.of(credentials.passwordOrNull()));
            return sentinel;
        }
        SeedAddress master = seeds.getFirst();
        if (own instanceof StaticMasterReplicaConfiguration) {
            RedisStaticMasterReplicaConfiguration group =
                    new RedisStaticMasterReplicaConfiguration(master.host(), master.port());
            seeds.stream().skip(1).forEach(node -> group.addNode(node.host(), node.port()));
            return group;
        }
        return new RedisStandaloneConfiguration(master.host(), master.port());
    }
}
