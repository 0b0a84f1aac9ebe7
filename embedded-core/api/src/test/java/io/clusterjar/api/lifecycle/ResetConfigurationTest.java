package io.clusterjar.api.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.DeploymentSpec;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.RedisErrorException;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code reset()} undoes every {@code CONFIG SET}. */
class ResetConfigurationTest {
    /** Every mutable parameter that is a flag, a number or free text accepts one of these. */
    private static final List<String> VALUES = List.of("yes", "no", "2", "33", "2000000");

    private static DeploymentSpec spec(String kind) {
        return switch (kind) {
            case "cluster" -> EmbeddedCluster.builder().replicas(1).spec();
            case "sentinel" -> EmbeddedSentinel.builder().spec();
            default -> EmbeddedRedis.builder().replicas(1).spec();
        };
    }

    private static void setPort(ClusterNode node, int port) {
        node.execute("CONFIG", "SET", "port", Integer.toString(port));
    }

    @ParameterizedTest
    @CsvSource({"standalone, -1", "standalone, 0", "standalone, 1", "cluster, -1", "cluster, 1", "sentinel, -1"})
    void shouldRestorePortsWhenNodesSwappedThem(String kind, int crashed) throws IOException {
        try (RedisDeployment deployment = spec(kind).start()) {
            List<String> addresses = deployment.addresses();
            int first = deployment.node(0).port();
            int second = deployment.node(1).port();
            setPort(deployment.node(0), 0);
            setPort(deployment.node(1), first);
            setPort(deployment.node(0), second);
            deployment.clock().advance(Duration.ofSeconds(1));
            if (crashed >= 0) {
                deployment.node(crashed).crash();
            }

            deployment.reset();

            assertThat(deployment.addresses()).isEqualTo(addresses);
            assertThat(deployment.replicasOf(deployment.node(0))).hasSize(1);
            for (ClusterNode node : deployment.nodes()) {
                try (RespClient client = new RespClient(new Socket(node.host(), node.port()))) {
                    assertThat(client.call("INFO", "replication")).contains(node.replicationId());
                    assertThat(client.call("INFO", "server")).contains("tcp_port:" + node.port());
                }
            }
        }
    }

    @Test
    void shouldRestoreTlsPortsWhenNodesSwappedThem() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().replicas(1).tls().startStepped(1)) {
            Map<String, String> reports = TopologyReports.of(redis);
            String first = Integer.toString(redis.node(0).port());
            String second = Integer.toString(redis.node(1).port());
            redis.node(0).execute("CONFIG", "SET", "tls-port", "0");
            redis.node(1).execute("CONFIG", "SET", "tls-port", first);
            redis.node(0).execute("CONFIG", "SET", "port", second);

            redis.reset();

            assertThat(TopologyReports.of(redis)).containsEntry("node-2 ROLE", reports.get("node-2 ROLE"));
            assertThat(parameters(redis.node(0)))
                    .containsEntry("tls-port", first)
                    .containsEntry("port", "0");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"standalone", "cluster", "sentinel"})
    void shouldRestoreAllParametersWhenEachWasChanged(String kind) {
        try (RedisDeployment deployment = spec(kind).startStepped(1)) {
            ClusterNode master = deployment.node(0);
            List<ClusterNode> changed =
                    List.of(master, deployment.replicasOf(master).get(0));
            List<Map<String, String>> before =
                    changed.stream().map(ResetConfigurationTest::parameters).toList();
            changed.forEach(node ->
                    assertThat(changeAll(node)).hasSizeLessThan(before.get(0).size() / 2));

            deployment.reset();

            assertThat(changed.stream().map(ResetConfigurationTest::parameters)).isEqualTo(before);
            Map<String, String> reports = TopologyReports.of(deployment);
            deployment.clock().advance(Duration.ofMinutes(1));
            assertThat(TopologyReports.of(deployment)).isEqualTo(reports);
        }
    }

    /** Changes every parameter, and returns the names of those that accepted no value. */
    private static List<String> changeAll(ClusterNode node) {
        List<String> unchanged = new ArrayList<>();
        parameters(node).forEach((name, value) -> {
            if (VALUES.stream().noneMatch(other -> !other.equals(value) && accepts(node, name, other))) {
                unchanged.add(name);
            }
        });
        return unchanged;
    }

    private static boolean accepts(ClusterNode node, String name, String value) {
        try {
            return "OK".equals(node.execute("CONFIG", "SET", name, value));
        } catch (RedisErrorException refused) {
            return false;
        }
    }

    private static Map<String, String> parameters(ClusterNode node) {
        Map<String, String> parameters = new TreeMap<>();
        if (node.execute("CONFIG", "GET", "*") instanceof List<?> pairs) {
            for (int i = 0; i < pairs.size(); i += 2) {
                parameters.put(String.valueOf(pairs.get(i)), String.valueOf(pairs.get(i + 1)));
            }
        }
        return parameters;
    }
}
