package io.clusterjar.edge;

import static io.clusterjar.edge.OutboxFixture.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.ServerVersion;
import io.clusterjar.testing.FreePorts;
import io.clusterjar.testing.OtherJvm;
import io.clusterjar.testing.RespClient;
import io.clusterjar.testing.RespText;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/**
 * Queues reads without end, which {@code maxmemory} does not limit after Redis 7.2. The JVM exits at an
 * {@link OutOfMemoryError}.
 */
@Tag("slow")
class TransactionInSmallHeapTest {
    @TempDir
    Path directory;

    /** Takes the kind of server, its version, its directory and its port. */
    static final class Program {
        private static final List<byte[][]> BATCH =
                Collections.nCopies(20, RespText.splitArgs("GET " + "k".repeat(200)));

        private Program() {}

        public static void main(String[] args) throws IOException {
            ServerVersion version = ServerVersion.valueOf(args[1]);
            if (args[0].equals("edge")) {
                try (EdgeRedis edge = EdgeRedis.builder(Path.of(args[2]))
                        .version(version)
                        .bind("127.0.0.1")
                        .port(Integer.parseInt(args[3]))
                        .config("maxmemory", "2mb")
                        .start()) {
                    queueUntilRefused(edge.port());
                }
            } else {
                try (EmbeddedRedis redis = EmbeddedRedis.builder()
                        .version(version)
                        .config("maxmemory", "2mb")
                        .start()) {
                    queueUntilRefused(redis.port());
                }
            }
        }

        private static void queueUntilRefused(int port) throws IOException {
            try (RespClient client = new RespClient(new Socket(InetAddress.getLoopbackAddress(), port))) {
                client.call("MULTI");
                int queued = 0;
                String error = "";
                while (error.isEmpty()) {
                    client.sendAll(BATCH);
                    for (int i = 0; i < BATCH.size(); i++) {
                        byte[] reply = client.read();
                        if (reply[0] == '+') {
                            queued++;
                        } else {
                            error = new String(reply, StandardCharsets.UTF_8);
                        }
                    }
                }
                System.out.println("queued twice maxmemory: " + (queued > 20_000));
                System.out.println(error + client.call("EXEC"));
                String reply;
                do { // until the queue has been collected
                    reply = client.call("SET", "k", "v");
                } while (reply.startsWith("-OOM"));
                System.out.println(reply);
            }
        }
    }

    @ParameterizedTest
    @TieredSource(
            value = "edge, REDIS_8_8, G1",
            addsLong = {"embedded, REDIS_8_8, G1", "edge, VALKEY_9_1, Serial"})
    void shouldRefuseToQueueWhenTheHeapIsNearlyFull(String kind, String version, String collector) throws Exception {
        List<String> options = List.of(
                "-Xmx48m", "-XX:+Use" + collector + "GC", "-XX:+ExitOnOutOfMemoryError", "-XX:TieredStopAtLevel=1");
        String[] args = {kind, version, directory.resolve("shop").toString(), Integer.toString(FreePorts.next())};
        Path output = directory.resolve("output.txt");
        Process process = new ProcessBuilder(
                        OtherJvm.command(System.getProperty("java.home"), options, Program.class, args))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            boolean ended = process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            assertThat(Files.readString(output))
                    .containsSubsequence("queued twice maxmemory: true", "-OOM", "-EXECABORT", "+OK");
            assertThat(ended).isTrue();
            assertThat(process.exitValue()).isZero();
        } finally {
            process.destroyForcibly().waitFor();
        }
    }
}
