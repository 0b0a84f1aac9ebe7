package io.clusterjar.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerNode;
import io.clusterjar.cli.deployment.DeploymentLauncher;
import io.clusterjar.cli.deployment.DeploymentOptions;
import io.clusterjar.testing.FreePorts;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.StandardProtocolFamily;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/**
 * {@code up} beside another program that accepts connections at its port without preventing the bind. A listener on the
 * wildcard address does that on macOS. A listener on {@code ::1} does it on every system.
 */
class SharedPortTest {
    private static final int SENTINEL_OFFSET = 6;

    private final int first = FreePorts.consecutive(SENTINEL_OFFSET + 3);
    private final List<String> warnings = new ArrayList<>();
    private final List<Closeable> sockets = new ArrayList<>();

    /** The state of a port. The probe finds a listener, but only a failed start finds a bound socket. */
    enum Port {
        FREE,
        LISTENING,
        BOUND
    }

    @AfterEach
    void closeSockets() throws IOException {
        for (Closeable socket : sockets) {
            socket.close();
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({
        "LISTENING, FREE",
        "BOUND, FREE",
        "FREE, LISTENING",
        "FREE, BOUND",
        "LISTENING, BOUND",
        "BOUND, LISTENING"
    })
    void shouldMoveAndNameOnlyTheGroupsWithAConflict(Port node, Port sentinel) throws IOException {
        occupy(first + 1, node);
        occupy(first + SENTINEL_OFFSET + 1, sentinel);
        try (RedisDeployment deployment = start("--sentinel=orders")) {
            assertGroup(deployment, "nodes", first, node != Port.FREE);
            assertGroup(deployment, "sentinels", first + SENTINEL_OFFSET, sentinel != Port.FREE);
        }
    }

    @Tag("slow")
    @Test
    void shouldMoveTheNodesWhenTheSentinelsAreGivenTheirPorts() {
        try (RedisDeployment deployment = start("--sentinel=orders", "--sentinel-port=" + (first + 1))) {
            assertGroup(deployment, "nodes", first, true);
            assertGroup(deployment, "sentinels", first + 1, false);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "--standalone, 127.0.0.1, 0",
        "--standalone, ::1, 0",
        "--masters=3, ::1, 5",
        "--sentinel=orders, ::1, 1",
        "--sentinel=orders, ::1, 8"
    })
    void shouldUseFreePortsWhenAPreferredPortIsShared(String option, String host, int offset) throws IOException {
        try (ServerSocket other = listen(host, first + offset);
                RedisDeployment deployment = start(option)) {
            assertThat(deployment.servers()).extracting(ServerNode::port).doesNotContain(other.getLocalPort());
            assertThat(warnings)
                    .singleElement()
                    .asString()
                    .contains("another program listens on", host, other.getLocalPort() + "; using free ports instead");
        }
    }

    @Test
    void shouldKeepThePreferredPortWhenOnlyTheNextIsShared() throws IOException {
        try (ServerSocket other = listen("127.0.0.1", first + 1);
                RedisDeployment deployment = start("--standalone")) {
            assertThat(deployment.node(0).port()).isEqualTo(other.getLocalPort() - 1);
            assertThat(warnings).isEmpty();
        }
    }

    @Test
    void shouldKeepThePreferredSentinelPortsWhenOnlyAnExplicitPortIsShared() throws IOException {
        try (ServerSocket other = listen("::1", first);
                RedisDeployment deployment = start("--sentinel=orders", "--port=" + other.getLocalPort())) {
            assertThat(deployment.servers()).extracting(ServerNode::port).contains(first, first + SENTINEL_OFFSET);
            assertThat(warnings).hasSize(1);
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(
            strings = {"--standalone --port", "--sentinel --port 0 --sentinel-port", "--standalone --port 0 --api-port"
            })
    void shouldOnlyWarnWhenAnExplicitPortIsShared(String options, @TempDir Path home) throws Exception {
        try (ServerSocket other = listen("::1", first);
                Invocation up = Invocation.start(home, ("up --json " + options + " " + first).split(" "))) {
            assertThat(up.awaitJson().toString()).contains("127.0.0.1:" + first);
            assertThat(up.err()).containsOnlyOnce("another program listens on [::1]:" + other.getLocalPort());
        }
    }

    private void assertGroup(RedisDeployment deployment, String group, int port, boolean hasMoved) {
        assertThat(deployment.servers())
                .filteredOn(server -> server.port() == port)
                .hasSize(hasMoved ? 0 : 1);
        assertThat(warnings)
                .filteredOn(warning -> warning.contains(":" + (port + 1)) && warning.endsWith("for the " + group))
                .hasSize(hasMoved ? 1 : 0);
    }

    private void occupy(int port, Port state) throws IOException {
        if (state == Port.LISTENING) {
            sockets.add(listen("127.0.0.1", port));
        } else if (state == Port.BOUND) {
            SocketChannel socket = SocketChannel.open(StandardProtocolFamily.INET);
            sockets.add(socket);
            socket.bind(new InetSocketAddress("127.0.0.1", port));
        }
    }

    private RedisDeployment start(String... arguments) {
        DeploymentOptions options = CommandLine.populateCommand(new DeploymentOptions(), arguments);
        return new DeploymentLauncher(options, builder -> {})
                .startPreferring(first, first + SENTINEL_OFFSET, warnings::add);
    }

    private static ServerSocket listen(String host, int port) throws IOException {
        InetAddress address = InetAddress.getByName(host);
        assumeTrue(NetworkInterface.getByInetAddress(address) != null, "needs the address " + host);
        return new ServerSocket(port, 1, address);
    }
}
