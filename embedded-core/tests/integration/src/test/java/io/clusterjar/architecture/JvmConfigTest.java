package io.clusterjar.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.Repository;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

class JvmConfigTest {
    /** Maven 4.0.0-rc-6 quotes and joins the options. Its mvn.cmd reads about 1,023 characters of that line. */
    private static final int MAX_CHARS = 1020;

    @Test
    void shouldFitTheWindowsScriptOfMaven() throws IOException {
        String options =
                Files.readString(Repository.ROOT.resolve(".mvn/jvm.config")).strip();

        assertThat('"' + options.replaceAll("\\s+", "\" \"") + '"').hasSizeLessThanOrEqualTo(MAX_CHARS);
    }
}
