package io.clusterjar.api.builder;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.DeploymentBuilder;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.ServerVersion;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files whose fault is in lines that a deployment does not apply. Every secret contains "hush". */
class RefusedFilesTest {
    private static final String MONITOR = "sentinel monitor m 127.0.0.1 PEER 1;";

    /**
     * The lines of a file, separated by semicolons, and the cause in the error for its last line. PEER is the port of
     * another server. A file without a cause is valid.
     */
    private static final String FILES = """
            port abc | couldn't be parsed into an integer
            port 70000 | between 0 and 65535
            daemonize maybe | 'yes' or 'no'
            logfile a b | wrong number of arguments
            dir | wrong number of arguments
            dir "" | needs a directory
            dbfilename data/dump.rdb | can't be a path
            replicaof 127.0.0.1 | wrong number of arguments
            replicaof 127.0.0.1 ${PORT} | Invalid master port
            cluster-announce-hostname redis_1 | alphanumeric
            tls-auth-clients maybe | no, yes, optional
            maxmemory lots | must be a memory value
            bind 127.0.0.1 # local | bind=# is not
            bind 127.0.0.1,127.0.0.2 | is not an address
            bind 127.0.0.1:6379 | is not an address
            bind 127.0.0.1 127.0.0.1 | twice
            bind "" | listen nowhere
            port 0 | listen nowhere
            cluster-enabled yes;replicaof 127.0.0.1 PEER | not allowed in cluster mode
            cluster-enabled yes;port 60000 | 55535
            cluster-enabled yes;port PEER;cluster-port PEER | the same port
            port PEER;tls-port PEER | the same port
            user app on >hush;aclfile users.acl | only one
            user app on hush | Syntax error
            user app on;user app off | defined twice
            rename-command KEYS | wrong number of arguments
            rename-command KEYS hush;rename-command keys hush2 | renamed twice
            rename-command KEYS a;rename-command a KEYS;rename-command KEYS b |
            tls-port PEER | tls-cert-file
            tls-replication yes | tls-cert-file
            tls-cert-file c.pem;tls-port PEER | tls-key-file
            tls-cert-file c.pem;tls-key-file k.pem;tls-port PEER | tls-ca-cert-file
            replicaof 127.0.0.1 PEER |
            cluster-enabled yes;cluster-port FREE;replicaof no one |
            bind 127.0.0.1 -::1;tls-port 0;tls-replication no |
            M;sentinel rename-command m CONFIG hush;sentinel rename-command m config hush2 | renamed multiple times
            M;sentinel rename-command other CONFIG hush | No such master
            M;sentinel rename-command m CONFIG | Unrecognized
            M;sentinel auth-pass other hush | No such master
            M;sentinel auth-pass m hush # comment | Unrecognized
            M;sentinel down-after-milliseconds m 0 | negative or zero
            M;sentinel primary-reboot-down-after-period m 0 | Unrecognized
            M;sentinel myid abc | Malformed Sentinel id
            M;sentinel announce-ip | Unrecognized
            M;sentinel notification-script m | Unrecognized
            M;sentinel config-epoch other 1 | No such master
            M;sentinel known-replica m 127.0.0.1 PEER;sentinel known-replica m 127.0.0.1 PEER | Duplicate
            M;sentinel known-sentinel m localhost PEER id | resolve-hostnames yes
            M;sentinel "" | Unrecognized
            M;port 0 | listen nowhere
            M;logfile | wrong number of arguments
            sentinel monitor m 127.0.0.1 70000 1 | Invalid port number
            sentinel monitor m localhost PEER 1 | resolve-hostnames yes
            sentinel monitor m localhost PEER 1;sentinel resolve-hostnames yes |
            M;sentinel;sentinel announce-port 0;sentinel known-sentinel m 127.0.0.1 PEER |
            """;

    @TempDir
    Path directory;

    static Stream<Arguments> files() {
        return FILES.lines()
                .map(row -> row.replace("M;", MONITOR).split("\\|", 2))
                .map(cells -> Arguments.of(cells[0].strip(), cells[1].strip()));
    }

    private Path write(String name, String lines) throws IOException {
        return Files.writeString(directory.resolve(name), lines.replace(';', '\n') + "\n");
    }

    @ParameterizedTest
    @MethodSource("files")
    void shouldNameTheLineWhenRedisRefusesTheFile(String lines, String cause) throws IOException {
        write("users.acl", "");
        Path file = write("server.conf", lines.replace("PEER", "7000").replace("FREE", "7001"));
        DeploymentBuilder<?> builder = lines.startsWith("sentinel")
                ? EmbeddedSentinel.builder().sentinelConfig("down-after-milliseconds", "5000")
                : EmbeddedRedis.builder()
                        .config("maxmemory", "1gb")
                        .config("user", "app on")
                        .config("rename-command", "KEYS LISTKEYS");
        builder.version(ServerVersion.REDIS_7_2).configFile(file);

        if (cause.isEmpty()) {
            assertThat(builder.spec()).isNotNull();
        } else {
            assertThatIllegalArgumentException()
                    .isThrownBy(builder::spec)
                    .withMessageStartingWith(file + ":" + lines.split(";", -1).length + ": ")
                    .withMessageContaining(cause)
                    .withMessageNotContaining("hush");
        }
    }

    @Tag("slow")
    @Timeout(60)
    @ParameterizedTest
    @MethodSource("files")
    void shouldHaveTheSameVerdictWhenARealServerReadsTheFile(String lines, String cause) throws Exception {
        List<String> command = new ArrayList<>();
        command.add(RealRedis.require(RealServer.REDIS_7_2).toString());
        write("users.acl", "");
        try (ServerSocket peer = listen()) {
            String text;
            try (ServerSocket own = listen();
                    ServerSocket free = listen()) {
                text = "bind 127.0.0.1;port " + own.getLocalPort() + ";"
                        + lines.replace("PEER", "" + peer.getLocalPort()).replace("FREE", "" + free.getLocalPort());
            }
            command.add(write("server.conf", text).toString());
            if (lines.startsWith("sentinel")) {
                command.add("--sentinel");
            }
            Process server = new ProcessBuilder(command)
                    .directory(directory.toFile())
                    .redirectErrorStream(true)
                    .start();
            try (BufferedReader log = server.inputReader(UTF_8)) {
                assertThat(log.lines().anyMatch(line -> line.matches(".*(Ready to accept|\\+monitor master).*")))
                        .isEqualTo(cause.isEmpty());
            } finally {
                server.destroyForcibly().waitFor();
            }
        }
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    }

    @Test
    void shouldAcceptAnIncompleteFileWhenAnotherFileOrAnOptionCompletesIt() throws IOException {
        Path named = write("a.conf", "sentinel monitor m redis 6379 2");
        Path options = write("b.conf", "sentinel resolve-hostnames yes;sentinel parallel-syncs m 2");
        Path closed = write("c.conf", "port 0");

        assertThat(EmbeddedSentinel.builder()
                        .configFile(named)
                        .configFile(options)
                        .spec())
                .isNotNull();
        assertThat(EmbeddedSentinel.builder()
                        .configFile(named)
                        .sentinelConfig("resolve-hostnames", "yes")
                        .spec())
                .isNotNull();
        assertThat(EmbeddedRedis.builder().configFile(closed).tls().spec()).isNotNull();
        assertThat(EmbeddedRedis.builder()
                        .configFile(closed)
                        .configFile(write("d.conf", "port 6379"))
                        .spec())
                .isNotNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"sentinel auth-pass m hush", "sentinel rename-command m CONFIG CONFIG", "requirepass hush"})
    void shouldRefuseTheFilesOfTwoSentinelsWhenOnlyOneHasALogin(String line) throws IOException {
        String monitor = "sentinel monitor m 127.0.0.1 6379 2;";
        Path with = write("a.conf", monitor + line);
        Path without = write("b.conf", monitor + "port 26380");

        for (List<Path> order : List.of(List.of(with, without), List.of(without, with))) {
            assertThatThrownBy(
                            EmbeddedSentinel.builder().configFile(order.get(0)).configFile(order.get(1))::spec)
                    .hasMessageContainingAll(with + ":2", without.toString())
                    .hasMessageNotContaining("hush");
        }
        try (EmbeddedSentinel redis = EmbeddedSentinel.builder()
                .configFile(with)
                .configFile(write("c.conf", monitor + "port 26381;" + line))
                .startStepped(1)) {
            assertThat(redis.masterNames()).containsExactly("m");
        }
    }

    @ParameterizedTest
    @CsvSource({"cluster-announce-ip redis_1, REDIS_8_8", "dbfilename \"\", VALKEY_9_1"})
    void shouldRefuseALineOnlyWhenTheSelectedVersionDoes(String line, ServerVersion strict) throws IOException {
        DeploymentBuilder<?> builder = EmbeddedRedis.builder().configFile(write("redis.conf", line));

        assertThat(builder.version(ServerVersion.REDIS_7_2).spec()).isNotNull();
        assertThatIllegalArgumentException().isThrownBy(builder.version(strict)::spec);
    }

    @Test
    void shouldAcceptTheRebootPeriodOfValkeyWhenThatVersionIsSelected() throws IOException {
        Path file = write("s.conf", MONITOR.replace("PEER", "7000") + "SENTINEL primary-reboot-down-after-period m 0");

        assertThat(EmbeddedSentinel.builder()
                        .version(ServerVersion.VALKEY_9_1)
                        .configFile(file)
                        .spec())
                .isNotNull();
    }
}
