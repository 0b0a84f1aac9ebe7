package io.clusterjar.edge;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Scanner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Unlike Redis, an edge machine does not count a replica that still loads its snapshot, because that is no copy. */
class EdgeLoadingReplicaTest {
    @Test
    void shouldRefuseWritesWhenItsOnlyReplicaHasNotLoadedTheSnapshot(@TempDir Path directory) throws IOException {
        try (EdgeRedis edge = EdgeRedis.builder(directory)
                        .config("min-replicas-to-write", "1")
                        .config("repl-diskless-sync-delay", "0")
                        .start();
                Jedis client = new Jedis("127.0.0.1", edge.port());
                Socket replica = new Socket(InetAddress.getLoopbackAddress(), edge.port());
                Scanner stream = new Scanner(replica.getInputStream(), ISO_8859_1)) {
            replica.getOutputStream().write("REPLCONF capa eof\r\n".getBytes(ISO_8859_1));
            assertThat(stream.nextLine()).isEqualTo("+OK");
            replica.getOutputStream().write("PSYNC ? -1\r\n".getBytes(ISO_8859_1));
            String mark = stream.findWithinHorizon("(?<=EOF:)\\w{40}", 0);
            assertThat(stream.findWithinHorizon(mark, 0))
                    .as("the end of the snapshot")
                    .isNotNull();

            assertThatThrownBy(() -> client.set("k", "v")).hasMessageContaining("NOREPLICAS");
            assertThat(client.info("replication")).contains("state=send_bulk");
        }
    }
}
