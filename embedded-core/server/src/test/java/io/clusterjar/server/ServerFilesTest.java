package io.clusterjar.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.config.FatalConfigException;
import io.clusterjar.engine.sentinel.monitor.ScriptProcess;
import io.clusterjar.runtime.os.SystemSentinelEnvironment;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;

/** Covers how a server and a Sentinel read and rewrite their configuration and ACL files. */
class ServerFilesTest {
    @TempDir
    private Path directory;

    private String port;
    private String monitor;

    @BeforeEach
    void choosePorts() throws IOException {
        List<Integer> ports = ForkedServer.freePorts(2);
        port = "port " + ports.get(0) + "\n";
        monitor = "sentinel monitor cart 127.0.0.1 " + ports.get(1) + " 2\n";
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text);
    }

    private static String variant(String text, boolean bom, String end) {
        return (bom ? "\uFEFF" : "")
                + text.replace("\n", end.replace("CR", "\r").replace("LF", "\n"));
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, true, CRLF", "UTF-16LE, true, CRLF", "ISO-8859-1, false, LF", "UTF-8, false, CR"})
    void shouldWritePlainBytesWhenTheConfigurationIsRewritten(String name, boolean bom, String end) throws IOException {
        Charset charset = Charset.forName(name);
        String text = "hz 7\n# Jos\u00e9\n" + port + "aclfile users.acl\n";
        Path file = Files.writeString(directory.resolve("redis.conf"), variant(text, bom, end), charset);
        String users = "user default on nopass +@all\nuser ann on >secret +ping\n";
        Files.writeString(directory.resolve("users.acl"), variant(users, bom, end), charset);

        try (InProcessServer server = InProcessServer.redis(file);
                Jedis jedis = server.client()) {
            assertThat(jedis.aclUsers()).containsExactlyInAnyOrder("default", "ann");
            jedis.configSet("hz", "8");
            jedis.configRewrite();
        }

        assertThat(Files.readString(file, bom ? StandardCharsets.UTF_8 : charset))
                .startsWith(text.replace("hz 7", "hz 8"));
    }

    @Test
    void shouldStartWhenTheFirstBindAddressIsOptionalAndUnavailable() throws IOException {
        try (InProcessServer server =
                        InProcessServer.redis(write("redis.conf", port + "bind -::1%missing 127.0.0.1\n"));
                Jedis jedis = server.client()) {
            assertThat(jedis.ping()).isEqualTo("PONG");
        }
    }

    @Test
    void shouldKeepTheBytesOfAValueWhenItIsNotUtf8() throws IOException {
        Path file = Files.writeString(
                directory.resolve("redis.conf"), port + "tls-key-file-pass s\u00e9cret\n", StandardCharsets.ISO_8859_1);

        try (InProcessServer server = InProcessServer.redis(file);
                Jedis jedis = server.client()) {
            jedis.configRewrite();
        }

        assertThat(file).content().contains("tls-key-file-pass \"s\\xe9cret\"\n");
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, true, CRLF", "UTF-16BE, true, LF", "ISO-8859-1, false, LF", "UTF-8, false, CR"})
    void shouldKeepEveryLineWhenASentinelRewritesItsFile(String name, boolean bom, String end) throws IOException {
        Charset charset = Charset.forName(name);
        String text = monitor + "# Jos\u00e9\n" + port + "sentinel auth-pass cart s\u00e9cret\n";
        Path file = Files.writeString(directory.resolve("sentinel.conf"), variant(text, bom, end), charset);

        InProcessServer.sentinel(file).close();
        InProcessServer.sentinel(file).close();

        assertThat(Files.readString(file, bom ? StandardCharsets.UTF_8 : charset))
                .startsWith(text)
                .containsOnlyOnce("myid");
    }

    @Test
    void shouldApplySentinelDirectivesInOrderWhenSomeAreIncluded() throws IOException {
        write("master.conf", monitor + "sentinel parallel-syncs cart 2\n");
        Path file = write("sentinel.conf", port + "include master.conf\nsentinel parallel-syncs cart 3\n");

        try (InProcessServer sentinel = InProcessServer.sentinel(file);
                Jedis jedis = sentinel.client()) {
            assertThat(jedis.sentinelMaster("cart")).containsEntry("parallel-syncs", "3");
        }
    }

    @Test
    void shouldNameTheFileAndLineWhenAnIncludedSentinelDirectiveIsInvalid() throws IOException {
        Path included = write("master.conf", monitor + "SENTINEL parallel-syncs \"shop\" 2\n");
        Path file = write("sentinel.conf", port + "include master.conf\n");

        assertThatExceptionOfType(FatalConfigException.class)
                .isThrownBy(() -> InProcessServer.sentinel(file))
                .satisfies(error -> assertThat(error.report("7.2.5"))
                        .endsWith("at line 2\n>>> 'SENTINEL parallel-syncs \"shop\" 2'\n"
                                + "No such master with specified name.\nThe line is in " + included + "\n"));
    }

    @Test
    void shouldEnforceAnAclFileWhenASentinelNamesOne() throws IOException {
        Files.createDirectory(directory.resolve("work"));
        write("work/users.acl", "user default off\nuser ann on >secret +@all\n");
        Path file = write("sentinel.conf", port + "dir work\naclfile users.acl\n" + monitor);

        InProcessServer.sentinel(file).close();
        try (InProcessServer sentinel = InProcessServer.sentinel(file);
                Jedis jedis = sentinel.client()) {
            assertThatThrownBy(jedis::sentinelMasters).hasMessageStartingWith("NOAUTH");
            jedis.auth("ann", "secret");
            assertThat(jedis.sentinelMasters()).hasSize(1);
        }
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void shouldFindAndRunScriptsInDirWhenTheirPathsAreRelative() throws IOException {
        Path work = Files.createDirectory(directory.resolve("work"));
        assertThat(write("work/notify.sh", "#!/bin/sh\necho \"$1\" > ran\n")
                        .toFile()
                        .setExecutable(true))
                .isTrue();
        Path file = write(
                "sentinel.conf",
                port + "dir work\nsentinel deny-scripts-reconfig no\n" + monitor
                        + "sentinel client-reconfig-script cart notify.sh\n");

        try (InProcessServer sentinel = InProcessServer.sentinel(file);
                Jedis jedis = sentinel.client()) {
            assertThat(jedis.sentinelSet("cart", Map.of("client-reconfig-script", "./notify.sh")))
                    .isEqualTo("OK");
            assertThatThrownBy(() -> jedis.sendCommand(
                            Protocol.Command.SENTINEL, "SET", "cart", "client-reconfig-script", "work/notify.sh"))
                    .hasMessageContaining("non existing or non executable");
        }
        ScriptProcess script = new SystemSentinelEnvironment(true, work).run(List.of("notify.sh", "event"));
        ProcessHandle.of(script.pid()).ifPresent(process -> process.onExit().join());
        assertThat(work.resolve("ran")).hasContent("event");
    }
}
