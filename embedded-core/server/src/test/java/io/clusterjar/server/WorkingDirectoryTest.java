package io.clusterjar.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.testing.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;

/** {@code CONFIG SET dir}. The expected replies are those of {@code redis-server} 7.2. */
class WorkingDirectoryTest {
    private static final String FAILED = "ERR CONFIG SET failed (possibly related to argument 'dir') - ";

    @TempDir
    private Path directory;

    private Path other;

    @BeforeEach
    void createOtherDirectory() throws IOException {
        other = Files.createDirectory(directory.resolve("other"));
    }

    private Path configure(String lines) throws IOException {
        String port = "port " + FreePorts.next() + "\n";
        return Files.writeString(directory.resolve("redis.conf"), port + lines);
    }

    @Test
    void shouldRefuseToChangeWhenProtectedConfigsAreNotEnabled() throws IOException {
        try (InProcessServer server = InProcessServer.redis(configure(""));
                Jedis jedis = server.client()) {
            assertThatThrownBy(() -> jedis.configSet("dir", "other")).hasMessage(FAILED + "can't set protected config");
        }
    }

    @Test
    void shouldSaveAndRestartInTheNewDirectoryWhenDirIsSet() throws IOException {
        Path file = configure("enable-protected-configs local\n");
        try (InProcessServer server = InProcessServer.redis(file);
                Jedis jedis = server.client()) {
            jedis.set("cart", "book");
            jedis.configSet("dir", "other");
            assertThat(jedis.configGet("dir")).isEqualTo(Map.of("dir", other.toString()));
            jedis.save();
            jedis.configRewrite();
        }
        assertThat(other.resolve("dump.rdb")).isRegularFile();
        assertThat(directory.resolve("dump.rdb")).doesNotExist();

        try (InProcessServer server = InProcessServer.redis(file);
                Jedis jedis = server.client()) {
            assertThat(jedis.get("cart")).isEqualTo("book");
            jedis.configSet("dir", "..");
            assertThat(jedis.configGet("dir")).isEqualTo(Map.of("dir", directory.toString()));
        }
    }

    @Test
    void shouldResolveOtherFilesAgainstTheNewDirectoryWhenDirIsSet() throws IOException {
        Files.writeString(directory.resolve("users.acl"), "");
        Files.writeString(other.resolve("users.acl"), "user ann on\n");
        Path file = configure("enable-protected-configs yes\naclfile users.acl\nlogfile redis.log\n");
        try (InProcessServer server = InProcessServer.redis(file);
                Jedis jedis = server.client()) {
            jedis.configSet("dir", other.toString());
            jedis.aclLoad();
            assertThat(jedis.aclUsers()).contains("ann");
            server.server().signal(false);
            assertThat(server.server().await()).isZero();
        }
        assertThat(other.resolve("redis.log")).content().contains("bye bye");
    }

    @Test
    void shouldLookForTlsFilesInDirWhenTheirPathsAreRelative() throws IOException {
        Path file = configure("dir other\ntls-replication yes\ntls-cert-file a.crt\ntls-key-file a.key\n"
                + "tls-ca-cert-file ca.crt\n");

        assertThatThrownBy(() -> InProcessServer.redis(file))
                .hasMessageContaining(other.resolve("ca.crt").toString());
    }

    @ParameterizedTest
    @CsvSource({"missing, No such file or directory", "'', No such file or directory", "redis.conf, Not a directory"})
    void shouldReportTheReasonWhenThePathIsNotADirectory(String path, String reason) throws IOException {
        try (InProcessServer server = InProcessServer.redis(configure("enable-protected-configs yes\n"));
                Jedis jedis = server.client()) {
            assertThatThrownBy(() -> jedis.configSet("dir", path)).hasMessage(FAILED + reason);
            assertThat(jedis.configGet("dir")).isEqualTo(Map.of("dir", directory.toString()));
        }
    }

    @Test
    void shouldStayInTheOldDirectoryWhenAnotherParameterOfTheCommandFails() throws IOException {
        try (InProcessServer server = InProcessServer.redis(configure("enable-protected-configs yes\n"));
                Jedis jedis = server.client()) {
            assertThatThrownBy(() ->
                            jedis.sendCommand(Protocol.Command.CONFIG, "SET", "dir", "other", "tls-replication", "yes"))
                    .hasMessageContaining("Unable to update TLS configuration");
            jedis.save();
        }
        assertThat(directory.resolve("dump.rdb")).isRegularFile();
    }

    @Test
    void shouldFinishASaveInTheOldDirectoryWhenTheDiskMovesMeanwhile() {
        try (MovableDisk disk = new MovableDisk(directory, "port-1")) {
            try (Disk.Appender file = disk.create("temp-bgsave.rdb")) {
                disk.moveTo(other);
                file.write(new byte[] {'x'}, 0, 1);
            }
            disk.rename("temp-bgsave.rdb", "dump.rdb");

            assertThat(directory.resolve("dump.rdb")).hasContent("x");
            assertThat(disk.list()).isEmpty();
        }
    }

    @Test
    void shouldKeepItsDirectoryAndLockWhenAnotherServerUsesTheNewDirectory() {
        try (MovableDisk disk = new MovableDisk(directory, "nodes.conf");
                MovableDisk rival = new MovableDisk(other, "nodes.conf")) {
            assertThatThrownBy(() -> disk.moveTo(other)).isInstanceOf(UncheckedIOException.class);
            assertThatThrownBy(() -> rival.moveTo(directory)).isInstanceOf(UncheckedIOException.class);
            assertThat(disk.path()).isEqualTo(directory.toString());
        }
    }
}
