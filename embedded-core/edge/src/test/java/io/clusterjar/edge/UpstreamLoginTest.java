package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

class UpstreamLoginTest {
    private static final String SECRET = "central-secret";

    @TempDir
    Path directory;

    @Test
    void shouldKeepThePasswordFromOtherServersWhenAClientHasNotLoggedIn() throws IOException {
        try (ServerSocket central = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
                ServerSocket other = new ServerSocket(0, 1, central.getInetAddress());
                EdgeRedis edge = EdgeRedis.builder(directory)
                        .replicaOf(
                                Upstream.at("127.0.0.1", central.getLocalPort()).password(SECRET))
                        .start();
                Jedis local = new Jedis("127.0.0.1", edge.port())) {
            String refusal = "would send the central server's password to another server";
            assertThatThrownBy(() -> local.replicaof("127.0.0.1", other.getLocalPort()))
                    .hasMessageContaining(refusal);
            assertThat(local.replicaofNoOne()).isEqualTo("OK");
            assertThatThrownBy(local::failover).hasMessageContaining(refusal);
            assertThat(local.replicaof("127.0.0.1", central.getLocalPort())).isEqualTo("OK");

            assertThat(edge.client().execute("REPLICAOF", "127.0.0.1", "" + other.getLocalPort()))
                    .isEqualTo("OK");
            local.replicaofNoOne();
            local.configSet("masterauth", "known");
            assertThat(local.replicaof("127.0.0.1", other.getLocalPort())).isEqualTo("OK");
        }
    }
}
