package io.clusterjar.modules;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.RedisModule;
import io.clusterjar.ServerVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The version of a test that names none. */
class DefaultVersionTest {
    private static EmbeddedRedisBuilder withModules() {
        return EmbeddedRedis.builder().modules(RedisModule.JSON, RedisModule.SEARCH);
    }

    @Test
    void shouldSelectRedis88OnlyWithModulesAndWithoutAVersion() {
        assertThat(withModules().spec().version()).isEqualTo(ServerVersion.REDIS_8_8);
        assertThat(withModules().version(ServerVersion.REDIS_7_2).spec().version())
                .isEqualTo(ServerVersion.REDIS_7_2);
        assertThat(EmbeddedRedis.builder().spec().version()).isEqualTo(ServerVersion.REDIS_7_2);
    }

    @Test
    void shouldOpenADirectoryOfRedis72WithAnIndexThatClientsCannotCreate(@TempDir Path directory) throws IOException {
        try (EmbeddedRedis old = withModules()
                .version(ServerVersion.REDIS_7_2)
                .directory(directory)
                .config("appendonly", "yes")
                .start()) {
            old.node(0).execute("FT.CREATE", "i", "FILTER", "@n*1>2", "SCHEMA", "n", "NUMERIC");
            old.node(0).execute("HSET", "a", "n", "2");
        }
        Path aof = directory.resolve("node-1/appendonlydir/appendonly.aof.1.incr.aof");
        Files.writeString(aof, Files.readString(aof).replace("@n*1", "@n+1"));

        try (EmbeddedRedis redis =
                withModules().directory(directory).config("appendonly", "yes").start()) {
            redis.node(0).execute("DEBUG", "RELOAD");

            assertThat(redis.node(0).execute("FT.SEARCH", "i", "*", "NOCONTENT"))
                    .isEqualTo(List.of(1L, "a"));
        }
    }
}
