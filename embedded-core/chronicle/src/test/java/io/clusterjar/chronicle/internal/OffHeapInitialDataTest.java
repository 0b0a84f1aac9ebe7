package io.clusterjar.chronicle.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ChronicleStorage;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OffHeapInitialDataTest {
    @Test
    @Tag("slow")
    void shouldKeepTheDataWhenValuesAreOffHeap(@TempDir Path directory) throws IOException {
        Path data = Files.writeString(
                directory.resolve("data"),
                "EVAL \"for i = 1, 2000 do redis.call('SET', i, string.rep(i, 300)) end\" 0\n");
        Path exported = directory.resolve("dump.rdb");
        EmbeddedRedisBuilder builder = EmbeddedRedis.builder()
                .storage(ChronicleStorage.at(directory.resolve("nodes"))
                        .expecting(5_000, 1_000)
                        .onHeap(1 << 20))
                .initialData(data);
        Object digest;
        try (EmbeddedRedis redis = builder.start()) {
            assertThat(redis.initialMaster().keyCount()).isEqualTo(2_000);
            digest = redis.initialMaster().execute("DEBUG", "DIGEST");
            redis.client().del("1");
            redis.reset();
            redis.initialMaster().crash();
            redis.healAll();
        }
        try (EmbeddedRedis redis = builder.start()) {
            redis.exportData(exported);
        }
        try (EmbeddedRedis redis = EmbeddedRedis.builder().initialData(exported).start()) {
            assertThat(redis.initialMaster().execute("DEBUG", "DIGEST")).isEqualTo(digest);
        }
    }
}
