package io.clusterjar.modules;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ChronicleStorage;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.LocalClient;
import io.clusterjar.RedisModule;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Opens the files in which release 6e6f302f stored the data of every module type. Never change a fixture. For a
 * new format, change {@link #VERSION} and run with {@code -Dclusterjar.test.write=true}, which writes missing ones.
 */
class StoredModuleDataTest {
    private static final String VERSION = "6e6f302f";
    private static final Path FIXTURES = Path.of("src/test/resources/stored");
    private static final String DOCUMENT = "{\"title\":\"The sea\",\"year\":1851,\"sizes\":[0.5,1.5],\"sold\":true}";

    private static final String OTHER_TYPES = """
            BF.ADD bloom a
            CF.ADD cuckoo a
            CMS.INITBYDIM counts 16 2
            CMS.INCRBY counts a 3
            TOPK.RESERVE top 2
            TOPK.ADD top a b a
            TDIGEST.CREATE digest
            TDIGEST.ADD digest 1 2 3
            TS.ADD plain 5 1.5 LABELS room hall
            TS.CREATE source
            TS.CREATE sums
            TS.CREATERULE source sums AGGREGATION sum 10
            TS.MADD source 1 2 source 2 3
            VADD vectors VALUES 2 1 0 east SETATTR {"n":1}
            VADD vectors VALUES 2 0 1 north""";

    private static EmbeddedRedisBuilder redis() {
        return EmbeddedRedis.builder().modules(RedisModule.ALL);
    }

    private static EmbeddedRedis open(String format, Path directory) {
        return switch (format) {
            case "rdb" ->
                redis().directory(directory)
                        .config("appendonly", "no")
                        .config("save", "3600 1")
                        .start();
            case "aof" ->
                redis().directory(directory)
                        .config("appendonly", "yes")
                        .config("aof-use-rdb-preamble", "no")
                        .start();
            // Without an AOF, only the checkpoint and the off-heap values can supply the data.
            default ->
                redis().storage(ChronicleStorage.at(directory).expecting(100, 128))
                        .config("appendonly", "no")
                        .config("save", "")
                        .start();
        };
    }

    @ParameterizedTest
    @ValueSource(strings = {"rdb", "aof", "chronicle"})
    void shouldOpenStoredData(String format, @TempDir Path directory) throws IOException {
        Path current = FIXTURES.resolve(format + "-" + VERSION + ".zip");
        if (Boolean.getBoolean("clusterjar.test.write") && !Files.exists(current)) {
            write(format, directory.resolve("written"), current);
        }
        List<Path> fixtures;
        try (Stream<Path> files = Files.list(FIXTURES)) {
            fixtures = files.filter(file -> file.getFileName().toString().startsWith(format))
                    .toList();
        }
        assertThat(fixtures).contains(current);
        for (Path fixture : fixtures) {
            Path copy = directory.resolve(fixture.getFileName());
            try (FileSystem zip = FileSystems.newFileSystem(fixture)) {
                copyFiles(zip.getPath("/"), copy);
            }
            try (EmbeddedRedis redis = open(format, copy)) {
                assertContent(redis.client());
            }
        }
    }

    @Test
    void shouldPersistIndexesOfInitialDataWhenReset(@TempDir Path directory) {
        Path export = directory.resolve("export.rdb");
        try (EmbeddedRedis redis = redis().startStepped(1)) {
            fill(redis.client());
            redis.exportData(export);
        }
        try (EmbeddedRedis redis = redis().config("appendonly", "yes")
                .config("appendfsync", "always")
                .initialData(export)
                .startStepped(1)) {
            redis.reset();
            redis.initialMaster().crash();
            redis.initialMaster().restart();
            assertContent(redis.client());
        }
    }

    private static void fill(LocalClient client) {
        client.execute("FT.CREATE books ON JSON PREFIX 1 book: SCHEMA $.title AS title TEXT".split(" ", -1));
        client.execute("FT.ALTER books SCHEMA ADD $.year AS year NUMERIC SORTABLE".split(" ", -1));
        client.execute("FT.SYNUPDATE", "books", "water", "sea", "ocean");
        client.execute("FT.ALIASADD", "shelf", "books");
        client.execute("FT.DICTADD", "names", "ahab");
        client.execute("JSON.SET", "book:1", "$", DOCUMENT);
        client.execute("FT.SUGADD", "titles", "The sea", "2", "PAYLOAD", "book:1");
        OTHER_TYPES.lines().forEach(line -> client.execute(line.split(" ", -1)));
    }

    private static void assertContent(LocalClient client) {
        assertThat(client.execute("JSON.GET", "book:1")).isEqualTo(DOCUMENT);
        assertThat(client.execute("FT.SEARCH", "shelf", "ocean @year:[1800 1900]", "NOCONTENT"))
                .isEqualTo(List.of(1L, "book:1"));
        assertThat(client.execute("FT.DICTDUMP", "names")).isEqualTo(List.of("ahab"));
        assertThat(client.execute("FT.SUGGET", "titles", "the", "WITHPAYLOADS"))
                .isEqualTo(List.of("The sea", "book:1"));
        assertThat(client.execute("BF.MEXISTS", "bloom", "a", "b")).isEqualTo(List.of(1L, 0L));
        assertThat(client.execute("CF.MEXISTS", "cuckoo", "a", "b")).isEqualTo(List.of(1L, 0L));
        assertThat(client.execute("CMS.QUERY", "counts", "a")).isEqualTo(List.of(3L));
        assertThat(client.execute("TOPK.LIST", "top", "WITHCOUNT")).isEqualTo(List.of("a", 2L, "b", 1L));
        assertThat(client.execute("TDIGEST.QUANTILE", "digest", "0.5")).isEqualTo(List.of("2"));
        assertThat(client.execute("TS.GET", "plain")).isEqualTo(List.of(5L, "1.5"));
        assertThat(client.execute("TS.QUERYINDEX", "room=hall")).isEqualTo(List.of("plain"));
        client.execute("TS.ADD", "source", "10", "1"); // closes the bucket that was stored open
        assertThat(client.execute("TS.GET", "sums")).isEqualTo(List.of(0L, "5"));
        assertThat(client.execute("VSIM", "vectors", "ELE", "north")).isEqualTo(List.of("north", "east"));
        assertThat(client.execute("VGETATTR", "vectors", "east")).isEqualTo("{\"n\":1}");
    }

    private static void write(String format, Path directory, Path fixture) throws IOException {
        try (EmbeddedRedis redis = open(format, directory)) {
            LocalClient client = redis.client();
            fill(client);
            if (format.equals("aof")) {
                client.execute("BGREWRITEAOF");
                redis.await()
                        .until(
                                "the rewrite",
                                () -> String.valueOf(redis.initialMaster().execute("INFO", "persistence"))
                                        .contains("aof_rewrite_in_progress:0\r\naof_rewrite_scheduled:0"));
            }
        }
        Files.createDirectories(FIXTURES);
        try (FileSystem zip = FileSystems.newFileSystem(fixture, Map.of("create", "true"))) {
            copyFiles(directory, zip.getPath("/"));
        }
    }

    private static void copyFiles(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path target = to;
                for (Path name : from.relativize(file)) {
                    Files.createDirectories(target);
                    target = target.resolve(name.toString());
                }
                Files.copy(file, target);
            }
        }
    }
}
