package io.clusterjar.api.lifecycle;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.Backstage;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import io.clusterjar.LocalClient;
import io.clusterjar.Moment;
import io.clusterjar.NodeState;
import io.clusterjar.RequestFault;
import io.clusterjar.RequestPattern;
import io.clusterjar.Timeline;
import io.clusterjar.access.Handles;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.launch.ManagedNode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the released methods of the deprecated {@code Backstage} still work. */
@SuppressWarnings("deprecation")
class BackstageTest {
    private final EmbeddedCluster cluster =
            EmbeddedCluster.builder().masters(3).replicas(0).password("secret").startStepped(1);
    private final ClusterNode node = cluster.masterOf("key");

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void shouldReturnInternalObjects() {
        assertThat(Backstage.of(cluster, Launcher.class))
                .isSameAs(Handles.deployment(cluster).launcher());
        assertThat(Backstage.of(node, ManagedNode.class).name()).isEqualTo(node.name());
        assertThat(Backstage.firstParameter(node, "requirepass")).isEqualTo("secret");
    }

    @Test
    void shouldDescribeTopologyAndMigration() {
        int slot = ((Long) node.execute("CLUSTER", "KEYSLOT", "key")).intValue();
        assertThat(Backstage.findMasterOfSlot(cluster, slot)).contains(node);
        assertThat(Backstage.knows(cluster.node(0), cluster.node(1).id())).isTrue();
        assertThat(Backstage.knows(node, "0".repeat(40))).isFalse();

        assertThat(Backstage.mayLeave(node, slot)).isFalse();
        assertThat(node.execute("SET", "key", "value")).isEqualTo("OK");
        assertThat(Backstage.mayLeave(node, slot)).isTrue();
        assertThat(List.of(Backstage.migration(node, List.of("key".getBytes(UTF_8)))))
                .map(arg -> new String(arg, UTF_8))
                .startsWith("MIGRATE", node.host(), Integer.toString(node.port()))
                .endsWith("AUTH", "secret", "KEYS", "key");
    }

    @Test
    void shouldDistinguishCrashFaultFromStop() {
        Fault crash = node.crash();
        assertThat(Backstage.endedByItself(node)).isFalse();
        crash.close();

        node.stop();
        assertThat(Backstage.endedByItself(node)).isTrue();
    }

    @Test
    void shouldReportKillWhenRequestFaultCrashesNode() {
        RequestFault fault = cluster.when(RequestPattern.command("GET")).crashNode(Moment.BEFORE_REPLY);
        assertThat(Backstage.hasKilled(fault, node)).isFalse();

        try (LocalClient client = node.client()) {
            assertThatThrownBy(() -> client.execute("GET", "key")).hasMessageContaining("was killed");
        }
        cluster.await().until("the node is down", () -> node.state() == NodeState.DOWN);
        assertThat(Backstage.hasKilled(fault, node)).isTrue();
    }

    @Test
    void shouldCountNetworkFaultsWhenHealed() {
        long before = Backstage.faultsBegun(cluster);
        cluster.network().isolate(node).close();
        assertThat(Backstage.faultsBegun(cluster)).isEqualTo(before + 1);
    }

    @Test
    void shouldFollowSystemProperties(@TempDir Path directory) {
        assertThat(Backstage.setting("java.version")).contains(System.getProperty("java.version"));
        assertThat(Backstage.isExternalByDefault()).isFalse();

        String previous = System.setProperty(Timeline.DIRECTORY_PROPERTY, Timeline.NOWHERE);
        try {
            assertThat(Backstage.wantsReports()).isFalse();
            System.setProperty(Timeline.DIRECTORY_PROPERTY, directory.toString());
            assertThat(Backstage.wantsReports()).isTrue();
            assertThat(Backstage.writeReport(cluster.timeline(), "Cart", "a b"))
                    .map(Path::of)
                    .containsExactly(directory.resolve("Cart/a_b.html"), directory.resolve("Cart/a_b.jsonl"))
                    .allSatisfy(file -> assertThat(file).isNotEmptyFile());
        } finally {
            if (previous == null) {
                System.clearProperty(Timeline.DIRECTORY_PROPERTY);
            } else {
                System.setProperty(Timeline.DIRECTORY_PROPERTY, previous);
            }
        }
    }
}
