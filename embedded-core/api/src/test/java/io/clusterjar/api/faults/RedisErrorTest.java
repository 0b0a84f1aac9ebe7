package io.clusterjar.api.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.RedisError;
import io.clusterjar.engine.core.Engine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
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
        Path classes = Path.of(
                Engine.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        List<Path> matches = new ArrayList<>();
        try (Stream<Path> files = Files.walk(classes)) {
            for (Path file :
                    (Iterable<Path>) files.filter(path -> path.toString().endsWith(".class"))::iterator) {
                if (read(file).contains(error.text()) && !file.endsWith("RedisError.class")) {
                    matches.add(file);
                }
            }
        }

        assertThat(matches).isNotEmpty();
    }

    private static String read(Path file) throws IOException {
        return Files.readString(file, StandardCharsets.ISO_8859_1);
    }
}
