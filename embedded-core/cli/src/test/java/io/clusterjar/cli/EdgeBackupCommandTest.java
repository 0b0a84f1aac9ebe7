package io.clusterjar.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.RedisModule;
import io.clusterjar.cli.api.Json;
import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.EdgeRedisBuilder;
import io.clusterjar.edge.EdgeSite;
import io.clusterjar.edge.Upstream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class EdgeBackupCommandTest {
    private static final String PASSWORD = "secret";
    private static final String LIBRARY = "#!lua name=%s\nredis.register_function('%<s', function() return 19 end)";
    private static final String FILL = "for i = 1, ARGV[1] do redis.call('SET', 'k' .. i, string.rep('x', 1000)) end";

    private static final String MODULE_DATA = """
            SET session open EXAT 4102444800
            HSET item:1 name tea
            FT.CREATE items PREFIX 1 item: SCHEMA name TEXT
            TS.CREATE {t}source
            TS.CREATE {t}sums
            TS.CREATERULE {t}source {t}sums AGGREGATION sum 10
            TS.ADD {t}source 1 2""";

    @TempDir
    Path home;

    private EdgeRedisBuilder options(String name) {
        return EdgeRedis.builder(home.resolve(name)).password(PASSWORD).modules(RedisModule.ALL);
    }

    private Path file() {
        return home.resolve("shop.rdb");
    }

    private Invocation run(String command, Path file, int port, String... flags) {
        List<String> args = new ArrayList<>(List.of("edge", command, file.toString(), "--member=127.0.0.1:" + port));
        args.addAll(List.of(flags));
        return Invocation.start(
                Map.of("CLUSTERJAR_HOME", home.toString(), "CLUSTERJAR_EDGE_MEMBER_PASSWORD", PASSWORD),
                args.toArray(String[]::new));
    }

    private Invocation restore(EdgeRedis target, String... flags) {
        return run("restore", file(), target.port(), flags);
    }

    private static Object execute(EdgeRedis edge, String line) {
        return edge.client().execute(line.split(" ", -1));
    }

    /** Backs up a machine after running some commands, and returns the output. */
    private String backUp(String commands, String... flags) {
        try (EdgeRedis source = options("source").start()) {
            source.client().execute("FUNCTION", "LOAD", LIBRARY.formatted("tax"));
            commands.lines().forEach(line -> execute(source, line));
            return run("backup", file(), source.port(), flags).succeeds();
        }
    }

    private static void assertHasModuleData(EdgeRedis edge) {
        assertThat(execute(edge, "EXPIRETIME session")).isEqualTo(4102444800L);
        assertThat(execute(edge, "FCALL tax 0")).isEqualTo(19L);
        assertThat(execute(edge, "FT.SEARCH items tea NOCONTENT")).isEqualTo(List.of(1L, "item:1"));
        execute(edge, "TS.MADD {t}source 2 3 {t}source 10 1");
        assertThat(execute(edge, "TS.RANGE {t}sums - +")).hasToString("[[0, 5]]");
    }

    @Tag("slow")
    @Test
    void shouldReplaceDataOnlyWhenAskedAndSaveItFirst() throws Exception {
        assertThat(Json.parse(backUp(MODULE_DATA, "--json")))
                .hasToString(Json.object()
                        .put("file", file().toString())
                        .put("keys", 4)
                        .putNull("commands")
                        .toString());
        try (EdgeRedis target = options("target").start()) {
            target.client().execute("FUNCTION", "LOAD", LIBRARY.formatted("old"));
            execute(target, "FT.CREATE items SCHEMA other TAG");
            execute(target, "FT.DICTADD words old");
            execute(target, "SET stale 1");
            execute(target, "COPY stale stale DB 3");
            execute(target, "SET clusterjar:outbox:{a} event");
            assertThat(restore(target).fails(1)).contains("Use --replace", "The data is unchanged");

            JsonNode result = Json.parse(restore(target, "--replace", "--json").succeeds());

            assertThat(result.propertyNames()).containsExactly("file", "keys", "oldData", "warnings");
            assertThat(result.path("keys").asInt()).isEqualTo(4);
            assertHasModuleData(target);
            assertThat(execute(target, "INFO keyspace"))
                    .asString()
                    .contains("db0:keys=5")
                    .doesNotContain("db3");
            assertThat(execute(target, "FUNCTION LIST LIBRARYNAME old")).isEqualTo(List.of());
            assertThat(execute(target, "FT.DICTDUMP words")).isEqualTo(List.of());

            Path oldData = Path.of(result.path("oldData").asString());
            assertThat(run("restore", oldData, target.port(), "--replace").succeeds())
                    .startsWith("Restored 2 keys from " + oldData + ". The old data is in ");
        }
        try (EdgeRedis restarted = options("target").start()) {
            assertThat(execute(restarted, "FCALL old 0")).isEqualTo(19L);
            assertThat(execute(restarted, "MGET stale clusterjar:outbox:{a} session"))
                    .hasToString("[1, event, null]");
        }
    }

    @Test
    @Tag("slow")
    void shouldRestoreIntoASiteAndBackItUp() {
        backUp(MODULE_DATA);
        Path copy = home.resolve("site.rdb");
        try (EdgeSite site = EdgeSite.start(options("site")
                .peers("10.0.0.1:6379", "10.0.0.2:6379", "10.0.0.3:6379")
                .bind("10.0.0.1")
                .port(6379))) {
            assertThat(restore(site.machine(1)).succeeds()).startsWith("Restored 4 keys");
            assertThat(run("backup", copy, site.machine(2).port()).succeeds()).startsWith("Wrote 4 keys");
            assertHasModuleData(site.machine(0));

            Path unfit = home.resolve("unfit.rdb");
            try (EdgeRedis one = options("one").restoreFrom(copy).start()) {
                assertHasModuleData(one);
                execute(one, "RENAME {t}sums sums");
                one.backup(unfit);
                assertThat(run("restore", unfit, site.machine(0).port(), "--replace")
                                .fails(1))
                        .contains("different slots", "The data is unchanged");
                execute(one, "COPY session session DB 3");
                one.backup(unfit);
                assertThat(run("restore", unfit, site.machine(0).port(), "--replace")
                                .fails(1))
                        .contains("database 3", "The data is unchanged");
            }
        }
    }

    @Test
    void shouldWriteTheCommandsOfAPortableBackupAndNameThemAtItsRestore() {
        Path commands = home.resolve("shop.rdb.commands");
        assertThat(backUp(MODULE_DATA, "--portable")).contains(commands.toString());
        assertThat(commands).hasContent("""
                FT.CREATE items PREFIX 1 item: SCHEMA name TEXT
                TS.DEL {t}source 1 1
                TS.CREATERULE {t}source {t}sums AGGREGATION sum 10 0
                TS.ADD {t}source 1 2 ON_DUPLICATE FIRST
                TS.ADD {t}source 1 2 ON_DUPLICATE FIRST""");
        try (EdgeRedis target = options("target").start()) {
            assertThat(restore(target).succeeds()).contains("Replay " + commands);
        }
    }

    @Tag("slow")
    @Test
    void shouldBringTheOldDataBackWhenTheBackupDoesNotFit() {
        try (EdgeRedis source = options("source").start()) {
            source.client().execute("EVAL", FILL, "0", "10000");
            source.backup(file());
        }
        try (EdgeRedis target = options("target").config("maxmemory", "4mb").start()) {
            assertThat(restore(target).fails(1)).contains("OOM", "The target is empty again");
            assertThat(execute(target, "DBSIZE")).isEqualTo(0L);
            execute(target, "SET stock 7");

            assertThat(restore(target, "--replace").fails(1)).contains("OOM", "The old data has been restored");

            assertThat(execute(target, "KEYS *")).isEqualTo(List.of("stock"));
        }
    }

    @Test
    void shouldChangeNothingWhenTheFileOrTheTargetIsUnfit() throws Exception {
        backUp(MODULE_DATA);
        try (EdgeRedis plain = EdgeRedis.builder(home.resolve("plain"))
                        .password(PASSWORD)
                        .start();
                EdgeRedis replica = options("replica")
                        .replicaOf(Upstream.at("127.0.0.1", plain.port()).password(PASSWORD))
                        .start();
                EdgeRedis target = options("target").start()) {
            assertThat(restore(plain).fails(1)).contains("cj-search", "The data is unchanged");
            assertThat(restore(replica).fails(1)).contains("it is a replica");

            execute(target, "SET stock 7");
            assertThat(restore(target, "--replace", "--old-data=" + file()).fails(1))
                    .contains("already exists");
            assertThat(restore(target, "--replace", "--old-data=" + file().resolve("old.rdb"))
                            .fails(1))
                    .contains("cannot save the old data", "The data is unchanged");
            byte[] bytes = Files.readAllBytes(file());
            Files.write(file(), Arrays.copyOf(bytes, bytes.length - 1));
            assertThat(restore(target, "--replace").fails(1)).contains("unexpected end", "The data is unchanged");
            assertThat(execute(target, "KEYS *")).isEqualTo(List.of("stock"));
        }
    }

    @Test
    void shouldExplainAWrongMemberOrCommandLine() {
        int port;
        try (EdgeRedis edge = options("data").password("other").start();
                EmbeddedRedis ordinary =
                        EmbeddedRedis.builder().password(PASSWORD).start()) {
            port = edge.port();
            assertThat(run("backup", file(), port).fails(1)).contains("WRONGPASS");
            assertThat(run("backup", file(), ordinary.port()).fails(1)).contains("not a node of an edge machine");

            execute(edge, "ACL SETUSER feed on >" + PASSWORD + " +replconf +psync");
            assertThat(run("backup", file(), port, "--member-user=feed").fails(1))
                    .contains("NOPERM");
        }
        assertThat(run("backup", file(), port).fails(1)).contains("127.0.0.1:" + port);
        assertThat(run("restore", file(), port).fails(2)).contains("does not exist");
        assertThat(file()).doesNotExist();
    }

    @Tag("slow")
    @Test
    void shouldPrintAFailureAsJson() throws Exception {
        Files.writeString(file(), "damaged");
        try (EdgeRedis edge = options("data").start()) {
            assertJsonError(restore(edge, "--json"), 1, "The data is unchanged");
            assertJsonError(run("restore", home, edge.port(), "--json"), 2, "not a regular file");
            assertJsonError(run("backup", home, edge.port(), "--json"), 1, "Is a directory");
        }
    }

    private static void assertJsonError(Invocation failed, int exitCode, String text) throws Exception {
        assertThat(failed.exitCode()).isEqualTo(exitCode);
        assertThat(Json.parse(failed.out()).path("error").asString()).contains(text);
        assertThat(failed.err()).contains(text);
    }
}
