package io.clusterjar.internal.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BuildDirectoryTest {
    @ParameterizedTest
    @CsvSource({
        "/p/target/test-classes, /p/target",
        "/p/target/classes, /p/target",
        "/tmp/elsewhere/test-classes, /tmp/elsewhere",
        "/p/build/classes/java/test, /p/build",
        "/p/.out/classes/kotlin/test, /p/.out",
        "/p/target/scala-3.3.1/test-classes, /p/target/scala-3.3.1",
        "/p/out/test/module, /p/out",
        "/p/bin/test, /p/bin",
        "/home/classes/p/q/module/test, "
    })
    void shouldBeDerivedFromTheClassesDirectory(String classes, String build) {
        assertThat(BuildDirectory.findAbove(Path.of(classes)))
                .isEqualTo(Optional.ofNullable(build).map(Path::of));
    }

    @Test
    void shouldBeEmptyForJdkAndLibraryClasses() {
        assertThat(BuildDirectory.of(String.class)).isEmpty();
        assertThat(BuildDirectory.of(Test.class)).isEmpty();
    }
}
