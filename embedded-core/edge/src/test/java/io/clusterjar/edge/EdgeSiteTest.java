package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

class EdgeSiteTest {
    @TempDir
    Path directory;

    private EdgeRedisBuilder options() {
        return EdgeRedis.builder(directory)
                .bind("10.0.0.1")
                .port(6379)
                .password("secret")
                .peers("10.0.0.1:6379", "10.0.0.2:6379", "10.0.0.3:6379");
    }

    @Test
    void shouldHandOverWhenAMachineRestarts() {
        try (EdgeSite site = EdgeSite.start(options())) {
            site.machine(0).client().set("stock", "7");

            site.machine(1).close();
            assertThat(site.nodes(1)).noneMatch(ClusterNode::isRunning);
            assertThat(site.deployment().masters()).hasSize(3);
            assertThat(site.restart(1).client().get("stock")).isEqualTo("7");
        }
    }

    @Test
    @Tag("slow")
    void shouldHaveTheDefaultsOfARealSiteAndReplyWhileItsClockIsFrozen() {
        try (EdgeSite site = EdgeSite.start(options())) {
            assertThat(site.nodes(0)).hasSize(3);
            assertThat(site.machine(0).machine().nodes())
                    .allMatch(node ->
                            node.managedNode().definition().config().edge().confirmsReplies());

            site.deployment().clock().freeze();

            assertThat(site.machine(0).client().incr("stock")).isEqualTo(1);
            assertThat(site.machine(1).client().incr("stock")).isEqualTo(2);
        }
    }

    @Test
    @Tag("slow")
    void shouldFailAtOnceWhenAReplyNeedsNodesThatTheCallerHasSuspended() {
        try (EdgeSite site = EdgeSite.start(options())) {
            EdgeClient client = site.machine(0).client();
            client.set("stock", "7");

            assertThat(site.deployment().queryAtomically(() -> client.execute("PING")))
                    .isEqualTo("PONG");
            assertThatThrownBy(() -> site.deployment().queryAtomically(() -> client.get("stock")))
                    .hasMessageContaining("cannot wait inside a condition");
            assertThat(client.get("stock")).isEqualTo("7");
        }
    }

    @ParameterizedTest
    @Tag("slow")
    @TieredSource(
            value = "user app on >secret ~* +get",
            addsLong = {"requirepass other", "user default off"})
    void shouldUseThePasswordLikeAMachineWhenAFileHasOtherLogins(String line) throws IOException {
        Path file = Files.writeString(directory.resolve("machine.conf"), line);

        try (EdgeSite site = EdgeSite.start(options().configFile(file))) {
            assertThat(site.deployment().username()).isEmpty();
            assertThat(site.deployment().password()).isEqualTo("secret");
            assertThat(site.machine(0).client().incr("stock")).isEqualTo(1);
        }
    }

    @Test
    void shouldRefuseOptionsWithoutPeers() {
        assertThatThrownBy(() -> EdgeSite.start(EdgeRedis.builder(directory)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("needs peers");
    }

    @Test
    @Tag("slow")
    void shouldNameThePeerWhenItIsMissing() {
        List<String> messages = new CopyOnWriteArrayList<>();
        try (EdgeSite site = EdgeSite.start(options().listener(event -> messages.add(event.message())))) {
            String peer = ":" + site.nodes(1).get(0).port() + " (";
            messages.clear();
            site.nodes(1).forEach(ClusterNode::crash);

            site.deployment()
                    .await()
                    .until(
                            "an event names the peer",
                            () -> messages.stream()
                                    .anyMatch(text -> text.startsWith("is waiting for peers") && text.contains(peer)));
        }
    }
}
