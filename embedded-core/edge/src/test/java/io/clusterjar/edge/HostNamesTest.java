package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.edge.internal.cluster.ClusterLauncher;
import io.clusterjar.edge.internal.cluster.ClusterSettings;
import io.clusterjar.edge.internal.machine.Machine;
import io.clusterjar.edge.internal.machine.MachineLauncher;
import io.clusterjar.runtime.os.NameService;
import io.clusterjar.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Machines whose name server answers only when the test does. */
@Tag("slow")
class HostNamesTest {
    private static final List<String> LOOPBACK = List.of("127.0.0.1");

    private final BlockingQueue<Consumer<List<String>>> lookups = new LinkedBlockingQueue<>();
    private final NameService nameServer = (name, onAnswer) -> lookups.add(onAnswer);

    @TempDir
    Path directory;

    private EdgeRedis withNameServer(Machine machine, EdgeRedisBuilder options) {
        machine.names().use(nameServer);
        return new EdgeRedis(machine, options.outboxSettings());
    }

    private static void awaitReason(EdgeRedis edge, String reason) {
        edge.machine()
                .handle()
                .await()
                .untilAsserted(() -> assertThat(edge.health().reasons()).contains(reason));
    }

    private static void awaitNoReasons(EdgeRedis edge) {
        edge.machine()
                .handle()
                .await()
                .untilAsserted(() -> assertThat(edge.health().reasons()).isEmpty());
    }

    @Test
    void shouldServeWhileTheUpstreamIsLookedUpAndReconnectWithTheLastAnswer() throws InterruptedException {
        EdgeRedisBuilder options = EdgeRedis.builder(directory);
        try (EmbeddedRedis central = EmbeddedRedis.builder().start();
                EdgeRedis edge =
                        withNameServer(MachineLauncher.start(options.settings(), null, config -> {}), options)) {
            central.initialMaster().execute("SET", "price", "8");
            edge.client().set("price", "7");
            edge.machine()
                    .nodeHandles()
                    .get(0)
                    .execute(
                            "REPLICAOF",
                            "central.test",
                            "" + central.initialMaster().port());

            Consumer<List<String>> lookup = lookups.take();
            assertThat(edge.client().get("price")).isEqualTo("7");
            lookup.accept(LOOPBACK);
            edge.machine()
                    .handle()
                    .await()
                    .untilAsserted(() -> assertThat(edge.client().get("price")).isEqualTo("8"));

            edge.machine().names().use((name, onAnswer) -> onAnswer.accept(List.of()));
            edge.machine().handle().await().untilAsserted(() -> {
                central.initialMaster().execute("CLIENT", "KILL", "TYPE", "replica");
                assertThat(edge.health().reasons()).anyMatch(reason -> reason.contains("127.0.0.1 is still used"));
            });
            central.initialMaster().execute("SET", "price", "9");
            edge.machine()
                    .handle()
                    .await()
                    .untilAsserted(() -> assertThat(edge.client().get("price")).isEqualTo("9"));
        }
    }

    @Test
    void shouldReportTheOutboxTargetUntilItResolves() throws InterruptedException {
        try (EmbeddedRedis central = EmbeddedRedis.builder().start()) {
            EdgeRedisBuilder options = EdgeRedis.builder(directory)
                    .outbox(Upstream.at("central.test", central.initialMaster().port()), "events");
            try (EdgeRedis edge =
                    withNameServer(MachineLauncher.start(options.settings(), null, config -> {}), options)) {
                edge.outbox().add(Map.of("item", "tea"));
                lookups.take().accept(List.of());
                awaitReason(edge, "the name central.test does not resolve");

                lookups.take().accept(LOOPBACK);

                assertThat(edge.outbox().awaitDelivery(Duration.ofSeconds(60))).isTrue();
            }
        }
    }

    @Test
    void shouldKeepObservingWhileAPeerIsLookedUp() throws IOException, InterruptedException {
        int port = FreePorts.consecutive(2);
        EdgeRedisBuilder options = EdgeRedis.builder(directory)
                .port(port)
                .peers("box.test:" + port)
                .replicas(0);
        ClusterSettings cluster = options.clusterSettings();
        try (EdgeRedis edge = withNameServer(ClusterLauncher.start(options.settings(), cluster), options)
                .join(cluster, false)) {
            Consumer<List<String>> lookup = lookups.take();
            assertThat(edge.member("test").pending()).contains("box.test does not resolve");

            lookup.accept(LOOPBACK);
            awaitNoReasons(edge);
            lookups.take().accept(List.of());

            awaitReason(edge, "the name box.test does not resolve; its last known address 127.0.0.1 is still used");
            assertThat(edge.member("test").pending()).isEmpty();
            assertThat(edge.health().isReady()).isTrue();

            edge.machine().names().use((name, onAnswer) -> onAnswer.accept(List.of()));
            assertThatThrownBy(() -> edge.addMachine("typo.test:6379"))
                    .hasMessageContaining("typo.test does not resolve");
            assertThat(edge.health().reasons()).noneMatch(reason -> reason.contains("typo.test"));
        }
    }
}
