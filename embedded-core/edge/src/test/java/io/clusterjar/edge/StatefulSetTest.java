package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.edge.internal.cluster.ClusterLauncher;
import io.clusterjar.edge.internal.cluster.ClusterSettings;
import io.clusterjar.edge.internal.machine.Machine;
import io.clusterjar.testing.FreePorts;
import io.clusterjar.testing.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the site of samples/edge-deployment/site.yaml, with a model of a StatefulSet and its headless
 * service. Each new pod gets a new loopback address.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "other systems have only one loopback address")
class StatefulSetTest {
    private record Pod(String ip, EdgeRedis edge) {}

    private final Map<Integer, Pod> pods = new ConcurrentSkipListMap<>();
    /** The addresses of the pods that were ready at their last probe. */
    private volatile List<String> ready = List.of();

    private volatile boolean publishesNotReady;
    private String manifest = "";
    private int port;
    private int starts;

    @TempDir
    Path directory;

    @BeforeEach
    void readManifest() throws IOException {
        manifest = Files.readString(Repository.ROOT.resolve("samples/edge-deployment/site.yaml"));
        assertThat(manifest).containsPattern("readinessProbe:\\s+httpGet: \\{path: /synced,");
        publishesNotReady = Boolean.parseBoolean(setting("publishNotReadyAddresses: "));
        port = FreePorts.consecutive(3);
    }

    @AfterEach
    void deletePods() {
        pods.values().forEach(pod -> pod.edge().member("close").skipHandover());
        pods.values().forEach(pod -> pod.edge().close());
    }

    private String setting(String prefix) {
        Matcher line = Pattern.compile("(?m)^ +" + prefix + "(\\w+)$").matcher(manifest);
        assertThat(line.find()).as("the manifest has %s", prefix).isTrue();
        return line.group(1);
    }

    private int number(String prefix) {
        return Integer.parseInt(setting(prefix));
    }

    private List<String> lookUp() {
        return publishesNotReady ? pods.values().stream().map(Pod::ip).toList() : ready;
    }

    private EdgeRedis createPod(int index) {
        String ip = "127.0.0." + (10 + starts++);
        EdgeRedisBuilder options = EdgeRedis.builder(directory.resolve("site-" + index))
                .name("site-" + index)
                .bind(ip)
                .port(port)
                .peers("site.test:" + port, number("- --machines="));
        ClusterSettings cluster = options.clusterSettings();
        Machine machine = ClusterLauncher.start(options.settings(), cluster);
        machine.names().use((name, onAnswer) -> onAnswer.accept(lookUp()));
        EdgeRedis edge = new EdgeRedis(machine, null).join(cluster, false);
        pods.put(index, new Pod(ip, edge));
        return edge;
    }

    private static boolean passesProbe(EdgeRedis edge) {
        return edge.health().isReady() && edge.machine().monitor().hasSynced();
    }

    private void probe() {
        ready = pods.values().stream()
                .filter(pod -> passesProbe(pod.edge()))
                .map(Pod::ip)
                .toList();
    }

    private void awaitReady(EdgeRedis edge) {
        edge.machine().handle().await().untilAsserted(() -> {
            probe();
            assertThat(passesProbe(edge)).as("%s", edge.health()).isTrue();
        });
    }

    private void awaitReason(EdgeRedis edge, String part) {
        edge.machine().handle().await().untilAsserted(() -> {
            probe();
            assertThat(edge.health().reasons()).anyMatch(reason -> reason.contains(part));
        });
    }

    /** Only an eviction respects the budget. The controller's own update can stop a pod while another is down. */
    @Test
    void shouldLeaveEveryRestartToTheDisruptionBudget() {
        assertThat(setting("updateStrategy:\\s+type: ")).isEqualTo("OnDelete");
        assertThat(number("maxUnavailable: ")).isOne();
    }

    @Test
    @Tag("slow")
    void shouldFormAndKeepEveryWriteDuringARollingUpdate() {
        int count = number("replicas: ");
        for (int index = 0; index < count; index++) {
            EdgeRedis edge = createPod(index);
            if (!setting("podManagementPolicy: ").equals("Parallel")) {
                awaitReady(edge);
            }
        }
        pods.values().forEach(pod -> awaitReady(pod.edge()));
        List<String> keys = List.of("a", "b", "c"); // one in each shard

        long writes = 0;
        for (int index = count - 1; index >= 0; index--) {
            EdgeClient survivor = pods.get((index + 1) % count).edge().client().waitingForMajority();
            pods.get(index).edge().close();
            pods.remove(index);
            long expected = ++writes;
            assertThat(keys).allSatisfy(key -> assertThat(survivor.incr(key)).isEqualTo(expected));
            awaitReady(createPod(index));
        }

        awaitCurrentCopies();
        for (Pod pod : pods.values()) {
            assertThat(keys).map(pod.edge().client()::get).containsOnly(Long.toString(writes));
        }
    }

    private void awaitCurrentCopies() {
        for (Pod pod : pods.values()) {
            pod.edge()
                    .machine()
                    .handle()
                    .await()
                    .untilAsserted(() -> assertThat(pod.edge().health().reasons())
                            .allMatch(reason ->
                                    reason.equals("masters and replicas are being spread over the machines")));
        }
    }

    @Test
    @Tag("slow")
    void shouldNotFormWhenTheServiceListsOnlyReadyPods() {
        publishesNotReady = false;
        List<EdgeRedis> all = IntStream.range(0, number("replicas: "))
                .mapToObj(this::createPod)
                .toList();

        all.forEach(edge -> awaitReason(edge, "site.test does not resolve"));

        assertThat(ready).isEmpty();
    }

    @Tag("slow")
    @Test
    void shouldNotBecomeReadyWhenTheFirstPodStartsAlone() {
        awaitReason(createPod(0), "the peers resolve to 1 of 3 machines");

        assertThat(ready).isEmpty();
    }
}
