package io.clusterjar.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.Jdks;
import io.clusterjar.testing.OtherJvm;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A seed must produce the same run everywhere. Compares trace hashes with an interpreted JVM, a JVM with different
 * identity hashes, and every other installed JDK.
 */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("slow")
class SameRunOnEveryJvmTest {
    private static final String OWN_HOME = System.getProperty("java.home");
    private static final int SEEDS = 2;
    /** Fewer seeds, because the interpreter is slow. */
    private static final int INTERPRETED_SEEDS = 1;

    private static List<String> here;

    @BeforeAll
    static void runHere() {
        here = TraceHashes.lines(SEEDS);
    }

    @Test
    @Tag("long")
    void shouldRunTheSameWhenItIsRunAgain() {
        assertThat(TraceHashes.lines(SEEDS)).isEqualTo(here).allMatch(line -> line.endsWith("passes"));
    }

    @Test
    @Tag("long")
    void shouldRunTheSameWhenNothingIsCompiled() throws Exception {
        assertThat(hashesInNewJvm(OWN_HOME, INTERPRETED_SEEDS, "-Xint"))
                .isEqualTo(TraceHashes.lines(INTERPRETED_SEEDS));
    }

    @Test
    void shouldRunTheSameWhenIdentityHashesOrTheJdkDiffer() throws Exception {
        assertThat(hashesInNewJvm(OWN_HOME, SEEDS, "-XX:+UnlockExperimentalVMOptions", "-XX:hashCode=2"))
                .as("with one identity hash for all objects")
                .isEqualTo(here);
        for (Path other : Jdks.others()) {
            assertThat(hashesInNewJvm(other.toString(), SEEDS)).as("%s", other).isEqualTo(here);
        }
    }

    /** Runs {@link TraceHashes} in a new JVM and returns its output. */
    private static List<String> hashesInNewJvm(String javaHome, int seeds, String... options)
            throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(List.of("-XX:+UseSerialGC"));
        all.addAll(Arrays.asList(options));
        Process process = OtherJvm.start(javaHome, all, TraceHashes.class, Integer.toString(seeds));
        String output;
        try (InputStream printed = process.getInputStream()) {
            output = new String(printed.readAllBytes(), StandardCharsets.UTF_8);
        }
        assertThat(process.waitFor()).as(output).isZero();
        return output.lines().toList();
    }
}
