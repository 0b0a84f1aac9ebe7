package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.DeploymentClosedException;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.NodeEngine;
import io.clusterjar.edge.internal.cluster.TransferCalls;
import io.clusterjar.edge.internal.transfer.LiveBackup;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.testing.FreePorts;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.management.MBeanFeatureInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** A single machine opens its client port only on request. */
class ClientPortTest {
    private static final String HOST = "127.0.0.1";
    private static final String LISTEN_STATE = "0A";

    @TempDir
    Path directory;

    private EdgeRedisBuilder edge() {
        return EdgeRedis.builder(directory.resolve("data"));
    }

    private static Server node(EdgeRedis edge) {
        return edge.machine().nodes().get(0);
    }

    private static void assertAnswers(int port) {
        try (Jedis jedis = new Jedis(HOST, port, 60_000)) {
            assertThat(jedis.ping()).isEqualTo("PONG");
        }
    }

    /** Returns the ports on which this process listens. */
    private static Set<Integer> listeningPorts() throws IOException {
        Set<String> open = new HashSet<>();
        try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
            descriptors.forEach(descriptor -> open.add(targetOf(descriptor)));
        }
        Set<Integer> ports = new HashSet<>();
        for (Path table : List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"))) {
            for (String line : Files.exists(table) ? Files.readAllLines(table) : List.<String>of()) {
                String[] fields = line.strip().split(" +", -1);
                if (fields[3].equals(LISTEN_STATE) && open.contains("socket:[" + fields[9] + "]")) {
                    ports.add(Integer.parseInt(fields[1].substring(fields[1].indexOf(':') + 1), 16));
                }
            }
        }
        return ports;
    }

    private static String targetOf(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException e) {
            return "closed since the listing";
        }
    }

    private static Set<Integer> openedSince(Set<Integer> before) throws IOException {
        Set<Integer> ports = listeningPorts();
        ports.removeAll(before);
        return ports;
    }

    @Tag("slow")
    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldOpenNoPortWhenNoneIsRequested() throws Exception {
        Path backup = directory.resolve("backup.rdb");
        try (EmbeddedRedis central =
                EmbeddedRedis.builder().engine(NodeEngine.EMBEDDED).start()) {
            Set<Integer> before = listeningPorts();
            Upstream upstream = Upstream.at(HOST, central.port());
            try (EdgeRedis edge =
                    edge().replicaOf(upstream).outbox(upstream, "sales").start()) {
                OutboxFixture.deliver(edge, 0, 1);
                edge.machine()
                        .deployment()
                        .await()
                        .until("the event is replicated", () -> node(edge).keyCount() > 0);
                edge.backup(backup);
                edge.backupPortable(directory.resolve("portable.rdb"));
                readMonitoring(edge);
                node(edge).restart();

                assertThat(openedSince(before)).isEmpty();
            }
            try (EdgeRedis restored = edge().restoreReplacing(backup).start()) {
                assertThat(openedSince(before)).isEmpty();
                int port = restored.port();
                assertThat(openedSince(before)).containsExactly(port);
            }
        }
    }

    private static void readMonitoring(EdgeRedis edge) throws Exception {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        new EdgeMetrics(edge).bindTo(registry);
        assertThat(edge + " " + edge.health() + registry.getMetersAsString()).isNotEmpty();
        MBeanServer server = ManagementFactory.getPlatformMBeanServer();
        Set<ObjectName> beans = server.queryNames(new ObjectName("io.clusterjar*:*"), null);
        assertThat(beans).isNotEmpty();
        for (ObjectName bean : beans) {
            String[] names = Arrays.stream(server.getMBeanInfo(bean).getAttributes())
                    .map(MBeanFeatureInfo::getName)
                    .toArray(String[]::new);
            assertThat(server.getAttributes(bean, names)).isNotEmpty();
        }
    }

    @Test
    void shouldBeHealthyAndReportNoPortWhenNoneIsOpen() {
        try (EdgeRedis edge = edge().start()) {
            assertThat(edge.health()).hasToString("ready");
            assertThat(edge.client().execute("CONFIG", "GET", "port")).isEqualTo(List.of("port", "0"));
            assertThat(String.valueOf(edge.client().execute("INFO", "server")))
                    .contains("tcp_port:0")
                    .doesNotContain("listener");
        }
    }

    @Test
    void shouldKeepThePortWhenTheNodeRestarts() {
        try (EdgeRedis edge = edge().start()) {
            int port = edge.port();
            assertAnswers(port);

            node(edge).restart();

            assertAnswers(port);
            assertThat(edge.port()).isEqualTo(port);
        }
    }

    @Test
    void shouldOpenThePortAtTheRestartWhenTheNodeIsDown() throws IOException {
        try (EdgeRedis edge = edge().start()) {
            Path blocked = Files.createDirectory(directory.resolve("data/node-1/disk-probe.tmp"));
            edge.machine().nodeHandles().get(0).stop();
            int port = edge.port();

            Files.delete(blocked);

            edge.machine()
                    .deployment()
                    .await()
                    .until(
                            "the node has restarted",
                            () -> node(edge).isRunning()
                                    && !node(edge).managedNode().isLoading());
            assertAnswers(port);
        }
    }

    @Test
    void shouldReturnAndKeepThePortWhenACommandHasOpenedIt() {
        try (EdgeRedis edge = edge().start()) {
            int port = FreePorts.next();
            edge.client().execute("CONFIG", "SET", "port", Integer.toString(port));

            assertThat(edge.port()).isEqualTo(port);
            node(edge).restart();
            assertAnswers(port);
        }
    }

    @Test
    void shouldListenFromTheStartWhenAnOptionOrAFileHasThePortOrTheAddress() throws IOException {
        Path port = Files.writeString(directory.resolve("port.conf"), "port " + FreePorts.next());
        Path bind = Files.writeString(directory.resolve("bind.conf"), "bind " + HOST);
        for (EdgeRedisBuilder builder : List.of(
                edge().port(FreePorts.next()),
                edge().bind(HOST),
                edge().config("bind", HOST),
                edge().configFile(port),
                edge().configFile(bind))) {
            try (EdgeRedis edge = builder.start()) {
                assertAnswers(node(edge).clientAddress().port());
            }
        }
    }

    @Tag("slow")
    @Test
    void shouldOpenATlsPortOnRequestWhenTheMachineHasCertificates() throws Exception {
        TlsDirectory tls = TlsDirectory.create(directory.resolve("tls"));
        try (EdgeRedis edge = edge().tls(tls.certificate(), tls.key(), tls.ca()).start()) {
            assertThat(node(edge).clientAddress().port()).isZero();

            int port = edge.port();
            assertThat(TlsDirectory.handshake(tls.anonymousClient(), port)).isNotNull();
            node(edge).restart();
            assertThat(TlsDirectory.handshake(tls.anonymousClient(), port)).isNotNull();
        }
    }

    @Tag("slow")
    @Test
    void shouldOpenOnlyTheTlsPortWhenAFileHasNoOther() throws Exception {
        TlsDirectory tls = TlsDirectory.create(directory.resolve("tls"));
        int tlsPort = FreePorts.next();
        Path file = Files.write(
                tls.path().resolve("redis.conf"),
                List.of(
                        "tls-port " + tlsPort,
                        "tls-cert-file machine.crt",
                        "tls-key-file machine.key",
                        "tls-ca-cert-file ca.crt",
                        "tls-auth-clients no"));
        try (EdgeRedis edge = edge().configFile(file).start()) {
            assertThat(TlsDirectory.handshake(tls.anonymousClient(), tlsPort)).isNotNull();
            assertThat(edge.client().execute("CONFIG", "GET", "port")).isEqualTo(List.of("port", "0"));

            assertAnswers(edge.port());
        }
    }

    @Test
    void shouldFinishAPortableBackupWhenThePortOpensMeanwhile() {
        Path file = directory.resolve("portable.rdb");
        try (EdgeRedis edge = edge().start()) {
            TransferCalls.inProcess(node(edge), calls -> {
                assertAnswers(edge.port());
                return LiveBackup.write(calls, file, true);
            });
        }
        assertThat(file).isNotEmptyFile();
    }

    @Test
    void shouldThrowWhenAClosedMachineNeverHadAPort() {
        EdgeRedis edge = edge().start();
        edge.close();

        assertThatThrownBy(edge::port).isInstanceOf(DeploymentClosedException.class);
    }
}
