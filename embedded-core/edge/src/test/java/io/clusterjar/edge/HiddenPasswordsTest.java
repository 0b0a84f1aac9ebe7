package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ServerVersion;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No reply, log line or file of a machine contains the password of its central server. */
class HiddenPasswordsTest {
    private static final String SECRET = "central-secret";

    @TempDir
    Path directory;

    @Test
    void shouldHideThePasswordWhenAClientReadsTheConfiguration() throws IOException {
        Path data = directory.resolve("data");
        Path file = Files.writeString(directory.resolve("redis.conf"), "tls-client-key-file-pass " + SECRET);
        try (ServerSocket central = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
                EdgeRedis edge = EdgeRedis.builder(data)
                        .version(ServerVersion.VALKEY_9_1)
                        .password(SECRET)
                        .configFile(file)
                        .config("slowlog-log-slower-than", "0")
                        .replicaOf(
                                Upstream.at("127.0.0.1", central.getLocalPort()).user("shop", SECRET))
                        .start()) {
            EdgeClient client = edge.client();
            client.execute("CONFIG", "SET", "masterauth", SECRET);

            for (String pattern : List.of("masterauth", "MasterAuth", "primaryauth", "*auth", "*")) {
                assertThat(String.valueOf(client.execute("CONFIG", "GET", pattern)))
                        .contains("(redacted)")
                        .doesNotContain(SECRET);
            }
            assertThat(client.execute("CONFIG", "GET", "masteruser")).isEqualTo(List.of("masteruser", "shop"));
            assertThat(List.of(
                                    client.execute("INFO", "everything"),
                                    client.execute("ROLE"),
                                    client.execute("ACL", "LIST"),
                                    client.execute("SLOWLOG", "GET", "-1"),
                                    edge.health())
                            .toString())
                    .doesNotContain(SECRET);
            assertThatThrownBy(() -> client.execute("CONFIG", "REWRITE")).hasMessageContaining("never writes");
        }
        assertThat(CapturedLog.lines()).noneMatch(line -> line.contains(SECRET));
        try (Stream<Path> files = Files.walk(data)) {
            for (Path each : files.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readString(each, StandardCharsets.ISO_8859_1)).doesNotContain(SECRET);
            }
        }
    }
}
