package io.clusterjar.api.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.RedisError;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.testing.OtherJvm;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that each {@link RedisError} has the text that nodes send, which other tests compare with redis-server. */
class RedisErrorTest {
    @ParameterizedTest
    @EnumSource
    void shouldMatchAnErrorThatNodesSend(RedisError error) throws Exception {
        Path location = OtherJvm.locationOf(Engine.class);
        try (FileSystem jar = Files.isDirectory(location) ? null : FileSystems.newFileSystem(location);
                Stream<Path> files =
                        Files.walk((jar == null ? location : jar.getPath("/")).resolve("io/clusterjar/engine"))) {
            List<Path> matches = new ArrayList<>();
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".class")).toList()) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(error.text())) {
                    matches.add(file);
                }
            }

            assertThat(matches)
                    .as("engine classes that contain %s", error.text())
                    .isNotEmpty();
        }
    }
}
