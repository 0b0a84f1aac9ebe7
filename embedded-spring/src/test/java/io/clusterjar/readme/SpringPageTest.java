package io.clusterjar.readme;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the page about Spring tells users to copy is the test beside this one. */
@Tag("slow")
class SpringPageTest {
    private static final Path MODULE = Path.of("").toAbsolutePath();

    /** The example still passes when another test has used its context. */
    @Nested
    class SecondRun extends CartServiceTest {}

    @Test
    void shouldShowTheTestThatRunsHere() throws IOException {
        String test = Files.readString(MODULE.resolve("src/test/java/io/clusterjar/readme/CartServiceTest.java"));
        assertThat(Files.readString(MODULE.resolveSibling("docs/getting-started/spring-boot.md")))
                .contains(test.substring(test.indexOf("import static")));
    }
}
