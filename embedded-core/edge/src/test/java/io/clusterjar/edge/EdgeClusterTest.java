package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.edge.internal.cluster.ClusterSettings;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Machines with their own deployments and directories, connected by loopback sockets. */
class EdgeClusterTest {
    private static final int KEYS = 60;

    @TempDir
    Path directory;

    private final List<String> peers = new ArrayList<>();
    private final Map<Integer, EdgeRedis> machines = new TreeMap<>();
    private Consumer<EdgeRedisBuilder> options = builder -> {};

    @AfterEach
    void closeMachines() {
        machines.values().forEach(machine -> machine.member("close").skipHandover());
        machines.values().forEach(EdgeRedis::close);
    }

    @Test
    @Tag("slow")
    void shouldFormAndHandOverWhenMachinesUseAPassword() throws IOException {
        form(3);
        write();

        machines.remove(0).close();

        assertThat(machines.values().stream()
                        .flatMap(machine -> machine.machine().nodes().stream())
                        .filter(node -> !node.slots().isEmpty()))
                .hasSize(3);
        assertKeys(machines.get(1));
        assertThat(CapturedLog.nodeWarnings()).isEmpty();
    }

    @Test
    @Tag("long")
    void shouldHandOverWithOneReplicaAndServeOnceTheMachineReturns() throws IOException {
        options = builder -> builder.replicas(1);
        form(3);
        write();

        machines.remove(0).close();

        assertThat(machines.values().stream()
                        .mapToInt(EdgeClusterTest::slotCount)
                        .sum())
                .isEqualTo(16_384);
        assertThat(CapturedLog.lines()).noneMatch(line -> line.contains("before its handover has finished"));
        start(0, 3);
        assertKeys(machines.get(1));
    }

    @Test
    @Tag("long")
    void shouldKeepTheDataWhenAMasterReturnsAtOnceWithoutItsAof() throws IOException {
        form(3);
        write();
        EdgeRedis first = machines.remove(0);
        first.member("close").skipHandover();
        first.close();
        try (Stream<Path> files = Files.walk(directory.resolve("0"))) {
            for (Path file : files.filter(each -> each.getFileName().toString().startsWith("appendonly.aof"))
                    .toList()) {
                Files.delete(file);
            }
        }

        start(0, 3);

        awaitPlacement();
        assertKeys(machines.get(0));
    }

    @Test
    @Tag("long")
    void shouldKeepTheDataWhenChronicleMachinesRestartTogether() throws IOException {
        options = builder -> builder.chronicle(1000, 100);
        form(3);
        write();
        String id = machines.get(0).machine().nodes().get(0).id();
        closeMachines();

        IntStream.range(0, 3).forEach(index -> start(index, 3));

        awaitPlacement();
        assertThat(machines.get(0).machine().nodes().get(0).id()).isEqualTo(id);
        assertKeys(machines.get(2));
    }

    @Test
    @Tag("long")
    @Timeout(value = 10, unit = TimeUnit.MINUTES) // It migrates 8,192 slots, which takes minutes on a busy machine.
    void shouldRestartBackUpAndResizeWithoutNodeWarningsWhenLinksUseTls() throws IOException {
        try (EmbeddedRedis authority = EmbeddedRedis.builder().tls().start()) {
            Path[] pem = Stream.of("tls-cert-file", "tls-key-file", "tls-ca-cert-file")
                    .map(name ->
                            (List<?>) Objects.requireNonNull(authority.node(0).execute("CONFIG", "GET", name)))
                    .map(reply -> Path.of(String.valueOf(reply.get(1))))
                    .toArray(Path[]::new);
            options = builder -> builder.tls(pem[0], pem[1], pem[2]).minReplicasToWrite(1);
            form(3);
            write();
            for (int index = 0; index < 3; index++) {
                machines.remove(index).close();
                start(index, 3);
                awaitPlacement();
            }
            machines.get(0).backup(directory.resolve("backup.rdb"));
            peers.add(freePeer());
            start(3, 4);

            machines.get(0).addMachine(peers.get(3));

            for (EdgeRedis machine : machines.values()) {
                assertThat(slotCount(machine)).isEqualTo(4096);
            }
            assertKeys(machines.get(3));

            Upstream member = Upstream.at("127.0.0.1", machines.get(2).port())
                    .password("secret")
                    .tls(pem[2]);
            EdgeCluster.removeMachine(member, peers.get(0));

            assertThat(slotCount(machines.get(0))).isZero();
            machines.remove(0).close();
            for (EdgeRedis machine : machines.values()) {
                assertThat(slotCount(machine)).isBetween(5461, 5462);
            }
            assertKeys(machines.get(1));
            assertThat(CapturedLog.nodeWarnings()).isEmpty();
            closeMachines();
        }
    }

    @Test
    void shouldRefuseImpossibleSettings() {
        assertRefused(builder -> builder.peers("a:1000", "b:1000").replicas(2), "replicas=2 needs at least 3 machines");
        assertRefused(builder -> builder.peers("a:1000", 1).replicas(1), "replicas=1 needs at least 2 machines");
        assertRefused(builder -> builder.peers("a:1000", 33), "peers has 33 machines; use 1 to 32");
        assertRefused(builder -> builder.peers("a:1000", 3).minReplicasToWrite(3), "exceeds replicas=2");
        assertRefused(builder -> builder.peers("a:1000", "a:1001"), "a:1000 and a:1001 overlap");
        assertRefused(builder -> builder.peers("a:55535", "b:1000"), "no room for the bus ports");
        assertRefused(builder -> builder.peers("a"), "peer=a is not host:port");
        assertRefused(builder -> builder.replicas(1), "need peers");
        assertRefused(builder -> builder.peers("a:1000", 3), "port is not set");
        assertRefused(builder -> builder.peers("a:1000", 3).port(2000), "port=2000 is not a peer's port");
        assertRefused(builder -> builder.peers("a:1000", 3).restoreFrom(directory), "A restore is not possible");
        assertRefused(
                builder -> builder.peers("a:1000", 3).config("cluster-allow-replica-migration", "yes"),
                "could move a replica");
    }

    @Test
    void shouldNotFormWhenTheNameResolvesToTooFewMachines() throws Exception {
        Address peer = ClusterSettings.parse(freePeer());
        EdgeRedis edge = EdgeRedis.builder(directory)
                .port(peer.port())
                .peers(peer.toString(), 3)
                .start();
        machines.put(0, edge);

        assertThat(edge.member("test").pending()).contains("the peers resolve to 1 of 3 machines");
        assertThat(slotCount(edge)).isZero();
    }

    @Test
    @Tag("slow")
    void shouldStartWithoutWaitingWhenAMachineReturnsAloneAtTheAddressOfAnother() throws IOException {
        form(2);
        closeMachines();
        machines.clear();
        Collections.reverse(peers);

        start(0, 2);

        assertThat(machines.get(0).health().isLive()).isTrue();
        assertThat(machines.get(0).machine().nodeHandles()).allMatch(ClusterNode::isRunning);
    }

    private void assertRefused(Consumer<EdgeRedisBuilder> change, String message) {
        assertThatThrownBy(() -> {
                    EdgeRedisBuilder builder = EdgeRedis.builder(directory);
                    change.accept(builder);
                    builder.start().close();
                })
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }

    private static int slotCount(EdgeRedis machine) {
        return machine.machine().nodes().stream()
                .flatMap(node -> node.slots().stream())
                .mapToInt(range -> range.last() - range.first() + 1)
                .sum();
    }

    private void form(int count) throws IOException {
        while (peers.size() < count) {
            peers.add(freePeer());
        }
        for (int index = count - 1; index >= 0; index--) {
            start(index, count);
        }
        awaitPlacement();
    }

    private void start(int index, int listed) {
        EdgeRedisBuilder builder = EdgeRedis.builder(directory.resolve(Integer.toString(index)))
                .name("machine-" + index)
                .port(ClusterSettings.parse(peers.get(index)).port())
                .password("secret")
                .peers(peers.subList(0, listed).toArray(String[]::new));
        options.accept(builder);
        machines.put(index, builder.start());
    }

    private void awaitPlacement() {
        for (EdgeRedis machine : machines.values()) {
            machine.machine().handle().await().untilAsserted(() -> {
                assertThat(machine.member("test").pending()).isEmpty();
                assertThat(machine.machine().handle().isClusterOk()).isTrue();
            });
        }
    }

    private void write() {
        EdgeClient client = machines.get(0).client();
        for (int i = 0; i < KEYS; i++) {
            client.set("key" + i, "value" + i);
        }
    }

    private static void assertKeys(EdgeRedis machine) {
        for (int i = 0; i < KEYS; i++) {
            assertThat(machine.client().get("key" + i)).isEqualTo("value" + i);
        }
    }

    private static String freePeer() {
        return "127.0.0.1:" + FreePorts.consecutive(3);
    }
}
