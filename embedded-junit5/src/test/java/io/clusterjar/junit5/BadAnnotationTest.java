package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClientView;
import io.clusterjar.ClusterNode;
import io.clusterjar.DeploymentCustomizer;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import redis.clients.jedis.JedisCluster;
import redis.clients.jedis.RedisClient;

/** Error messages for invalid annotations and test parameters. */
@SuppressWarnings("deprecation")
class BadAnnotationTest {
    private static void assertRefused(Class<?> type, String... parts) {
        assertThat(CaseRunner.failure(type)).as("%s", type).hasMessageContainingAll(parts);
    }

    static class Any {
        @Test
        void test() {}
    }

    @RedisCluster(masters = 0)
    static class NoMasters extends Any {}

    @RedisCluster(replicas = -1)
    static class NegativeReplicas extends Any {}

    @RedisStandalone(replicas = -1)
    static class NegativeStandaloneReplicas extends Any {}

    @RedisCluster(minReplicasToWrite = -1)
    static class NegativeMinReplicas extends Any {}

    @RedisCluster(nodeTimeout = "soon")
    static class OddTimeout extends Any {}

    @RedisCluster(config = "cluster-node-timout=1000")
    static class UnknownConfig extends Any {}

    @RedisCluster(config = "appendonly")
    static class ConfigWithoutValue extends Any {}

    @RedisCluster(config = "repl-backlog-size=lots")
    static class BadConfigValue extends Any {}

    @RedisCluster(config = {"repl-backlog-size=1mb", "repl-backlog-size=2mb"})
    static class ConfigTwice extends Any {}

    @RedisStandalone(password = "a", config = "RequirePass=b")
    static class PasswordTwice extends Any {}

    static class NoLoops implements DeploymentCustomizer<EmbeddedClusterBuilder> {
        @Override
        public void customize(EmbeddedClusterBuilder builder) {
            builder.eventLoops(0);
        }
    }

    @RedisCluster(customizer = NoLoops.class)
    static class BadCustomizer extends Any {}

    record WithArgument(int loops) implements DeploymentCustomizer<EmbeddedRedisBuilder> {
        @Override
        public void customize(EmbeddedRedisBuilder builder) {}
    }

    @RedisStandalone(customizer = WithArgument.class)
    static class CustomizerWithoutDefaultConstructor extends Any {}

    @RedisCluster(ports = {7001, 7002})
    static class TooFewPorts extends Any {}

    @RedisCluster
    @RedisStandalone
    static class Two extends Any {}

    static class TwoOnMethod {
        @Test
        @RedisCluster
        @RedisStandalone
        void test() {}
    }

    @Test
    void shouldNameTheValueThatIsRefused() {
        assertRefused(NoMasters.class, "@RedisCluster on NoMasters", "masters=0 is not within 1 to 1000");
        assertRefused(NegativeReplicas.class, "@RedisCluster on NegativeReplicas", "replicas=-1 is not within 0 to");
        assertRefused(NegativeStandaloneReplicas.class, "@RedisStandalone on", "replicas=-1 is not within 0 to");
        assertRefused(NegativeMinReplicas.class, "minReplicasToWrite=-1 must be 0 or more");
        assertRefused(OddTimeout.class, "nodeTimeout=\"soon\" is not a duration such as 200us, 250ms, 15s");
        assertRefused(UnknownConfig.class, "cluster-node-timout", "cluster-node-timeout");
        assertRefused(ConfigWithoutValue.class, "config=\"appendonly\" must have the form \"name=value\"");
        assertRefused(BadConfigValue.class, "repl-backlog-size", "lots");
        assertRefused(ConfigTwice.class, "config sets repl-backlog-size twice");
        assertRefused(
                PasswordTwice.class,
                "@RedisStandalone on PasswordTwice",
                "password and requirepass in config are both set");
        assertRefused(BadCustomizer.class, "customizer " + NoLoops.class.getName() + ": eventLoops=0 is not");
        assertRefused(CustomizerWithoutDefaultConstructor.class, "WithArgument requires a no-argument constructor");
        assertRefused(TooFewPorts.class, "ports=[7001, 7002] has 2 ports for 3 nodes");
    }

    @Test
    void shouldRejectTwoDeploymentsOnOneElement() {
        assertRefused(Two.class, "Two declares more than one deployment", "@RedisCluster", "@RedisStandalone");
        assertRefused(TwoOnMethod.class, "TwoOnMethod.test() declares more than one deployment");
    }

    @RedisStandalone
    static class MasterInStandalone {
        @Test
        void test(@Master("k") ClusterNode node) {}
    }

    @RedisStandalone
    static class ClusterInStandalone {
        @Test
        void test(EmbeddedCluster cluster) {}
    }

    @RedisSentinel
    static class ClusterInSentinel {
        @Test
        void test(EmbeddedCluster cluster) {}
    }

    @RedisStandalone
    static class ClusterClientInStandalone {
        @Test
        void test(JedisCluster jedis) {}
    }

    @RedisCluster
    static class StandaloneInCluster {
        @Test
        void test(EmbeddedRedis redis) {}
    }

    @RedisCluster
    static class StandaloneClientInCluster {
        @Test
        void test(RedisClient client) {}
    }

    @RedisCluster
    static class NodeWithoutQualifier {
        @Test
        void test(ClusterNode node) {}
    }

    @RedisCluster
    static class NodeOutOfRange {
        @Test
        void test(@Node("node-8") ClusterNode node) {}
    }

    @RedisCluster
    static class NoReplica {
        @Test
        void test(@Replica("k") ClusterNode node) {}
    }

    @RedisCluster
    static class TwoQualifiers {
        @Test
        void test(@Master("k") @Node("node-1") ClusterNode node) {}
    }

    @RedisCluster
    static class ViewWithoutName {
        @Test
        void test(ClientView view) {}
    }

    @RedisCluster
    static class BytesConnection {
        @Test
        void test(StatefulRedisClusterConnection<byte[], byte[]> connection) {}
    }

    @RedisCluster(lifecycle = DeploymentLifecycle.PER_METHOD)
    static class TooEarly {
        @BeforeAll
        static void prepare(EmbeddedCluster cluster) {}

        @Test
        void test() {}
    }

    @RedisStandalone
    static class JedisOnClusterClock {
        @Test
        void test(@OnClusterClock RedisClient jedis) {}
    }

    @ExtendWith(ClusterjarExtension.class)
    static class WithoutAnnotation {
        @Test
        void test(EmbeddedCluster cluster) {}
    }

    @Tag("slow")
    @Test
    void shouldSuggestAFixWhenAParameterIsInvalid() {
        assertRefused(
                MasterInStandalone.class, "@Master requires a cluster", "@RedisStandalone on", "@Node(\"node-1\")");
        assertRefused(ClusterInStandalone.class, "requires a cluster", "use EmbeddedRedis");
        assertRefused(ClusterInSentinel.class, "requires a cluster", "use EmbeddedSentinel");
        assertRefused(ClusterClientInStandalone.class, "JedisCluster requires a cluster", "standalone");
        assertRefused(StandaloneInCluster.class, "use EmbeddedCluster");
        assertRefused(StandaloneClientInCluster.class, "a single-node client", "@Node(\"node-1\")");
        assertRefused(NodeWithoutQualifier.class, "select a node", "@Master(\"key\")");
        assertRefused(NodeOutOfRange.class, "node=node-8 is not one of [node-1 (127.0.0.1:");
        assertRefused(NoReplica.class, "has no running replica");
        assertRefused(TwoQualifiers.class, "has @Master and @Node; use only one");
        assertRefused(ViewWithoutName.class, "requires a view name", "@View(\"z1\")");
        assertRefused(BytesConnection.class, "only String keys and values");
        assertRefused(JedisOnClusterClock.class, "supports only java.time.Clock and Lettuce clients");
        assertRefused(TooEarly.class, "one per test", "@BeforeEach");
        assertRefused(WithoutAnnotation.class, "with @RedisCluster, @RedisStandalone or @RedisSentinel");
    }
}
