package io.clusterjar.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.cli.api.Json;
import io.clusterjar.testing.ProcessExit;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class UpCommandTest {
    private final Path home;
    private final Path files;

    UpCommandTest(@TempDir Path directory) {
        files = directory;
        home = directory.resolve("home");
    }

    @Tag("slow")
    @Test
    void shouldLogTheFailoverOnceWhenAMasterIsIsolated() throws Exception {
        try (Invocation up = up("--json", "--console", "--no-open", "--node-timeout", "2s")) {
            JsonNode ready = up.awaitJson();
            assertThat(ready.path("addresses")).hasSize(6);
            assertThat(ready.path("pid").asLong())
                    .isEqualTo(ProcessHandle.current().pid());
            assertThat(up.err())
                    .contains(
                            "node-1  " + address(ready, 0) + "  master of slots 0-5460",
                            "redis-cli -c -p " + port(address(ready, 0)),
                            ready.path("consoleUrl").asString());

            run("isolate", "node-1").succeeds();
            run("await", "master-changed", "node-1", "--slot", "0", "--fast-forward")
                    .succeeds();
            run("heal").succeeds();
            run("await", "converged", "--fast-forward").succeeds();
            up.awaitOutput("is a replica of node-4");

            assertThat(up.err())
                    .containsSubsequence(
                            "fault 1 begins",
                            "marks node-1 as FAIL",
                            "is elected master",
                            "is a master",
                            "fault 1 ends")
                    .containsOnlyOnce("marks node-1 as FAIL")
                    .doesNotContain("started on", "configEpoch", "auth-req");
            try (Jedis promoted = new Jedis("127.0.0.1", port(address(ready, 3)), 60_000)) {
                assertThat(promoted.info("replication")).contains("role:master");
                assertThat(promoted.configGet("cluster-node-timeout")).containsValue("2000");
            }

            assertThat(run("down").succeeds()).isEqualTo("Stopped default\n");
            assertThat(up.exitCode()).isZero();
            assertThat(up.out().lines()).hasSize(1);
            assertThat(up.err()).doesNotContain("clusterjar: ");
            assertThat(home).isEmptyDirectory();
        }
    }

    @Test
    void shouldApplyTheFilesWhenTheyAreGiven() throws Exception {
        Path config = Files.writeString(files.resolve("redis.conf"), "maxmemory-policy allkeys-lru\r\nport 1\r\n");
        Path acl = Files.writeString(files.resolve("users.acl"), "user default off\nuser shop on >pw ~* &* +@all\n");
        Path data = Files.writeString(files.resolve("data.txt"), "SET cart:42 book\nJSON.SET prices $ [1]\n");
        try (Invocation up = up(
                        "--json",
                        "--standalone",
                        "--server-version=valkey-9.1",
                        "--modules=json,search",
                        "--config-file=" + config,
                        "--acl-file=" + acl,
                        "--initial-data=" + data,
                        "--config=hz=20",
                        "--config=timeout=99");
                Jedis jedis = new Jedis("127.0.0.1", port(address(up.awaitJson(), 0)), 60_000)) {
            jedis.auth("shop", "pw");

            assertThat(jedis.get("cart:42")).isEqualTo("book");
            assertThat(jedis.type("prices")).isEqualTo("ReJSON-RL");
            assertThat(jedis.info("modules")).contains("name=search");
            assertThat(jedis.configGet("maxmemory-policy", "hz", "timeout").values())
                    .containsExactlyInAnyOrder("allkeys-lru", "20", "99");
            assertThat(jedis.info("server")).contains("valkey_version:9.1");
            assertThat(up.err()).contains("Not applied: ", "port 1", "--user NAME --askpass");
        }
    }

    @Test
    void shouldListTheSentinelsWhenSentinelIsSelected() throws Exception {
        try (Invocation up = up("--json", "--sentinel", "orders", "--node-timeout", "3s", "--password", "pw")) {
            JsonNode sentinels = up.awaitJson().path("sentinelAddresses");

            assertThat(sentinels).hasSize(3);
            assertThat(up.err())
                    .containsPattern(
                            "Master orders: +redis-cli -p " + port(address(up.awaitJson(), 0)) + " --askpass\n")
                    .containsPattern(
                            "Sentinel: +redis-cli -p " + port(sentinels.path(0).asString()) + "\n");
            try (Jedis jedis = new Jedis("127.0.0.1", port(sentinels.path(0).asString()), 60_000)) {
                assertThat(jedis.sentinelMaster("orders")).containsEntry("down-after-milliseconds", "3000");
            }
            assertThat(run("status").succeeds())
                    .containsPattern("sentinel-3 +\\S+ +running +sentinel")
                    .doesNotContain("SLOTS");
            run("crash", "node-1").succeeds();
            run("await", "master-is", "node-2", "--master-name", "orders", "--fast-forward")
                    .succeeds();
            assertThat(up.awaitOutput("+switch-master orders").err())
                    .containsOnlyOnce("+odown master orders")
                    .contains("is a master\n");
        }
    }

    @Tag("slow")
    @Test
    void shouldNameTheOldMasterAsOdownWhenStatusRunsDuringASentinelFailover() throws Exception {
        try (Invocation up = up("--json", "--sentinel", "--replicas", "2", "--node-timeout", "3s")) {
            up.awaitJson();
            run("clock", "freeze").succeeds();
            run("crash", "node-1").succeeds();
            run("await", "master-changed", "node-1", "--fast-forward").succeeds();

            assertThat(run("status").succeeds())
                    .contains("marks node-1 as ODOWN")
                    .doesNotContain("FAIL", "marks node-2", "marks node-3");
        }
    }

    @Test
    void shouldRepeatTheNodeIdsWhenTheSeedIsTheSame() throws Exception {
        List<String> ids = new ArrayList<>();
        for (String seed : List.of("7", "7", "8")) {
            try (Invocation up = up("--json", "--masters=1", "--replicas=0", "--seed", seed);
                    Jedis jedis = new Jedis("127.0.0.1", port(address(up.awaitJson(), 0)), 60_000)) {
                ids.add(jedis.clusterMyId());
            }
        }
        assertThat(ids.get(0)).isEqualTo(ids.get(1)).isNotEqualTo(ids.get(2));
    }

    @Test
    void shouldRequireANameWhenSeveralDeploymentsRun() throws Exception {
        try (Invocation first = up("--standalone").awaitOutput("Ctrl-C");
                Invocation second = up("--standalone", "--json")) {
            JsonNode ready = second.awaitJson();
            assertThat(first.out()).doesNotContain("#token=");
            assertThat(second.err()).contains("clusterjar status --name default-2");

            assertThat(run("reset").fails(1)).contains("several deployments", "--name", "default (", "default-2 (");
            assertThat(run("status", "--name", "third").fails(1))
                    .contains("no deployment named third", "running: default");
            assertThat(up("--name", "default").fails(1))
                    .contains("is already running", "clusterjar down --name default");
            assertThat(run("status", "--name", "default-2").succeeds()).contains(address(ready, 0));
            assertThat(run("status", "--url", ready.path("url").asString()).succeeds())
                    .contains(address(ready, 0));
            assertThat(Invocation.start(
                                    Map.of("CLUSTERJAR_HOME", home.toString(), "CLUSTERJAR_NAME", "default-2"),
                                    "status")
                            .succeeds())
                    .contains(address(ready, 0));

            assertThat(runWith("CLUSTERJAR_TOKEN", "wrong", "status", "--name", "default")
                            .fails(1))
                    .contains("rejected the token");
            assertThat(runWith("CLUSTERJAR_URL", "http://elsewhere.invalid:1", "down")
                            .fails(1))
                    .contains("matches no deployment");
            String firstUrl = Json.parse(Files.readString(home.resolve("default.json")))
                    .path("url")
                    .asString();
            assertThat(runWith("CLUSTERJAR_URL", firstUrl, "down").succeeds()).isEqualTo("Stopped default\n");
            assertThat(first.exitCode()).isZero();
            assertThat(run("status").succeeds()).contains(address(ready, 0));
        }
        assertThat(run("down").fails(1)).contains("no deployment is running; start one with 'clusterjar up'");
    }

    @Test
    void shouldDiscardTheStateFileWhenItsProcessIsGone() throws Exception {
        Path file = Files.createDirectories(home).resolve("default.json");
        Path unrelated = Files.writeString(home.resolve("notes.json"), "not JSON");
        try (ServerSocket otherProgram = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            String stale = "{\"url\":\"http://127.0.0.1:" + otherProgram.getLocalPort() + "\",\"token\":\"t\",\"pid\":"
                    + Integer.MAX_VALUE + "}";
            Files.writeString(file, stale);
            assertThat(run("status").fails(1)).contains("no deployment is running", "ended without cleaning up");
            assertThat(file).doesNotExist();

            Files.writeString(file, stale);
            try (Invocation up = up("--standalone", "--json")) {
                assertThat(up.awaitJson().path("name").asString()).isEqualTo("default");
            }
        }
        assertThat(unrelated).exists();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX file permissions")
    void shouldHideTheTokenFromOtherUsersWhenItWritesTheStateFile() throws Exception {
        try (Invocation up = up("--standalone", "--json")) {
            Path file = home.resolve("default.json");
            String token = up.awaitJson().path("token").asString();

            assertThat(file).content().contains(token);
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .isEqualTo("rw-------");
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(home)))
                    .isEqualTo("rwx------");
        }
    }

    @Test
    void shouldFailWhenAChosenPortIsInUse() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            String port = Integer.toString(taken.getLocalPort());

            assertThat(run("up", "--standalone", "--port", port).fails(1))
                    .contains(port, "choose other ports with --port");
            assertThat(up("--standalone", "--api-port", port).fails(1)).contains(port, "--api-port");
        }
    }

    @Test
    void shouldNameTheVariableWhenTheStateDirectoryIsNotWritable() throws IOException {
        Files.writeString(home, "a file");

        assertThat(up("--standalone").fails(1)).contains("set CLUSTERJAR_HOME");
    }

    @Test
    void shouldNameTheFileWhenTheInitialDataIsMissing() {
        assertThat(up(
                                "--standalone",
                                "--initial-data",
                                files.resolve("missing.rdb").toString())
                        .fails(2))
                .contains("missing.rdb");
    }

    @Test
    void shouldKeepTheStateFileWhenItsProcessLivesButDoesNotRespond() throws IOException {
        Path file = Files.createDirectories(home).resolve("default.json");
        ProcessHandle self = ProcessHandle.current();
        // A socket that is bound but does not listen reserves a port that refuses connections.
        try (Socket reserved = new Socket()) {
            reserved.bind(new InetSocketAddress("127.0.0.1", 0));
            ObjectNode state = Json.object()
                    .put("url", "http://127.0.0.1:" + reserved.getLocalPort())
                    .put("token", "t")
                    .put("pid", self.pid());
            long startedAtMs = self.info().startInstant().orElseThrow().toEpochMilli();

            Files.writeString(file, Json.write(state.put("startedAtMs", startedAtMs)));
            assertThat(run("status").fails(1)).contains("is not responding");
            assertThat(file).exists();

            Files.writeString(file, Json.write(state.put("startedAtMs", startedAtMs - 60_000)));
            assertThat(run("status").fails(1)).contains("ended without cleaning up");
            assertThat(file).doesNotExist();
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "needs /proc")
    void shouldDeleteTheStateFileWhenItsProcessIsAZombie() throws IOException {
        Path file = Files.createDirectories(home).resolve("default.json");
        String script = "PATH=$PATH:/bin:/usr/bin; tail -f /dev/null & exec cat";
        Process parent = new ProcessBuilder("sh", "-c", script).start();
        try (OutputStream in = parent.getOutputStream();
                Socket reserved = new Socket()) {
            // The echo proves that cat, which reaps no child, has replaced the shell.
            in.write('\n');
            in.flush();
            assertThat(parent.getInputStream().read()).isNotNegative();
            ProcessHandle zombie = parent.children().findFirst().orElseThrow();
            zombie.destroyForcibly();
            ProcessExit.await(zombie);
            assertThat(Path.of("/proc/" + zombie.pid())).exists();
            reserved.bind(new InetSocketAddress("127.0.0.1", 0));
            ObjectNode state = Json.object()
                    .put("url", "http://127.0.0.1:" + reserved.getLocalPort())
                    .put("token", "t")
                    .put("pid", zombie.pid());
            Files.writeString(file, Json.write(state));

            assertThat(run("status").fails(1)).contains("ended without cleaning up");
            assertThat(file).doesNotExist();
        }
    }

    @Test
    void shouldServeClientsThroughTheProxyWhenPredixyIsSelected() throws Exception {
        Path config = Files.writeString(files.resolve("predixy.conf"), """
                ClusterServerPool {
                    Servers {
                        + 127.0.0.1:7000
                    }
                }
                """);
        try (Invocation up = up("--json", "--replicas=0", "--predixy=" + config)) {
            int port = port(up.awaitJson().path("proxyAddresses").path(0).asString());
            try (Jedis jedis = new Jedis("127.0.0.1", port, 60_000)) {
                assertThat(List.of(jedis.set("a", "1"), jedis.set("b", "2"))).containsOnly("OK");
            }
            assertThat(up.err()).contains("redis-cli -p " + port);
        }
    }

    private Invocation runWith(String variable, String value, String... args) {
        return Invocation.start(Map.of("CLUSTERJAR_HOME", home.toString(), variable, value), args);
    }

    private Invocation up(String... options) {
        return run(Stream.concat(Stream.of("up", "--port", "0"), Stream.of(options))
                .toArray(String[]::new));
    }

    private Invocation run(String... args) {
        return Invocation.start(home, args);
    }

    private static String address(JsonNode ready, int index) {
        return ready.path("addresses").path(index).asString();
    }

    private static int port(String address) {
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }
}
