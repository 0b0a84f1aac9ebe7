package io.clusterjar.modules;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.RedisModule;
import io.clusterjar.testing.RedisCli;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PortableExportTest {
    private static final String DATA = """
            HSET item:1 name tea colour green
            FT.CREATE items SKIPINITIALSCAN PREFIX 2 item: SKIPINITIALSCAN SCHEMA name TEXT
            FT.ALTER items SKIPINITIALSCAN SCHEMA ADD colour TAG
            FT.SYNUPDATE items drinks SKIPINITIALSCAN tea
            FT.ALIASADD shop items
            FT.DICTADD words thé
            TS.CREATE {t}source
            TS.CREATE {t}"sums"
            TS.CREATERULE {t}source {t}"sums" AGGREGATION sum 10 3
            TS.MADD {t}source 3 2 {t}source 13 5""";

    @TempDir
    Path directory;

    private Path export() {
        Path file = directory.resolve("dump.rdb");
        try (EmbeddedRedis redis =
                EmbeddedRedis.builder().modules(RedisModule.ALL).start()) {
            DATA.lines().forEach(line -> redis.initialMaster().execute(line.split(" ", -1)));
            redis.exportPortableData(file);
        }
        return file;
    }

    @Test
    void shouldWriteTheDefinitionsAsCommands() {
        assertThat(export().resolveSibling("dump.rdb.commands")).hasContent("""
                FT.CREATE items PREFIX 2 item: SKIPINITIALSCAN SCHEMA name TEXT
                FT.ALTER items SKIPINITIALSCAN SCHEMA ADD colour TAG
                FT.SYNUPDATE items drinks tea
                FT.ALIASUPDATE shop items
                FT.DICTADD words "th\\xc3\\xa9"
                TS.DEL {t}source 13 13
                TS.CREATERULE {t}source "{t}\\"sums\\"" AGGREGATION sum 10 3
                TS.ADD {t}source 13 5 ON_DUPLICATE FIRST
                TS.ADD {t}source 13 5 ON_DUPLICATE FIRST""");
    }

    @Test
    void shouldHaveTheIndexAndTheRuleOnceRedisCliHasReplayedTheCommands() throws Exception {
        String cli = RedisCli.binary();
        Path file = export();
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .modules(RedisModule.ALL)
                .initialData(file)
                .start()) {
            ClusterNode node = redis.initialMaster();
            assertThat(node.execute("FT._LIST")).isEqualTo(List.of());

            Process replay = new ProcessBuilder(cli, "-h", "127.0.0.1", "-p", "" + redis.port())
                    .redirectInput(file.resolveSibling("dump.rdb.commands").toFile())
                    .redirectErrorStream(true)
                    .start();
            assertThat(new String(replay.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines())
                    .containsExactly("OK", "OK", "OK", "OK", "1", "1", "OK", "13", "13");

            assertThat(node.execute("FT.SEARCH", "shop", "@colour:{green}", "NOCONTENT"))
                    .isEqualTo(List.of(1L, "item:1"));
            node.execute("TS.MADD", "{t}source", "23", "7", "{t}source", "33", "1");
            assertThat(node.execute("TS.RANGE", "{t}\"sums\"", "-", "+")).hasToString("[[3, 2], [13, 5], [23, 7]]");
        }
    }

    @Test
    void shouldOmitARuleWhoseOtherEndIsMissing() {
        Path file = directory.resolve("dump.rdb");
        try (EmbeddedRedis redis =
                EmbeddedRedis.builder().modules(RedisModule.ALL).start()) {
            ClusterNode node = redis.initialMaster();
            node.execute("TS.CREATE", "source");
            node.execute("TS.CREATE", "sums");
            node.execute("TS.CREATERULE", "source", "sums", "AGGREGATION", "sum", "10");
            node.execute("MOVE", "sums", "1");
            node.execute("TS.CREATE", "sums");

            redis.exportPortableData(file);
        }
        assertThat(file.resolveSibling("dump.rdb.commands")).isEmptyFile();
    }
}
