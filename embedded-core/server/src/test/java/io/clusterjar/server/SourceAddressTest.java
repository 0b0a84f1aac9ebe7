package io.clusterjar.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;

/** The source address of a server's connections. Only Linux has several loopback addresses by default. */
@EnabledOnOs(OS.LINUX)
class SourceAddressTest {
    @TempDir
    Path directory;

    private static ServerSocket listen() throws IOException {
        ServerSocket peer = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"));
        peer.setSoTimeout(20_000);
        return peer;
    }

    private static String nextSource(ServerSocket peer) throws IOException {
        try (Socket accepted = peer.accept()) {
            return accepted.getInetAddress().getHostAddress();
        }
    }

    private Path file(String line) throws IOException {
        return Files.write(
                directory.resolve("server.conf"),
                List.of("port " + FreePorts.next(), "bind-source-addr 127.0.0.11", "save \"\"", line));
    }

    @Test
    void shouldConnectFromTheAddressWhenAClusterNodeMeetsAnother() throws IOException {
        try (ServerSocket peer = listen();
                InProcessServer server =
                        InProcessServer.redis(file("cluster-enabled yes\ncluster-port " + FreePorts.next()));
                Jedis client = server.client()) {
            String port = Integer.toString(peer.getLocalPort());
            client.sendCommand(Protocol.Command.CLUSTER, "MEET", "127.0.0.1", port, port);

            assertThat(nextSource(peer)).isEqualTo("127.0.0.11");
            assertThat(server.log()).doesNotContain("is ignored");
        }
    }

    @Test
    void shouldConnectFromTheAddressWhenASentinelMonitorsAMaster() throws IOException {
        try (ServerSocket peer = listen();
                InProcessServer server =
                        InProcessServer.sentinel(file("sentinel monitor m 127.0.0.1 " + peer.getLocalPort() + " 1"))) {
            assertThat(nextSource(peer)).isEqualTo("127.0.0.11");
            assertThat(server.log()).doesNotContain("is ignored");
        }
    }

    @Test
    void shouldUseTheNewAddressOrNoneWhenConfigSetChangesIt() throws IOException {
        try (InProcessServer server = InProcessServer.redis(file(""));
                Jedis client = server.client()) {
            // As in Redis, an address that cannot be used does not prevent the connection.
            for (String source : List.of("127.0.0.12", "::1", "")) {
                try (ServerSocket peer = listen()) {
                    client.configSet("bind-source-addr", source);
                    client.replicaof("127.0.0.1", peer.getLocalPort());

                    assertThat(nextSource(peer)).isEqualTo(source.startsWith("127.") ? source : "127.0.0.1");
                    client.replicaofNoOne();
                }
            }
        }
    }
}
