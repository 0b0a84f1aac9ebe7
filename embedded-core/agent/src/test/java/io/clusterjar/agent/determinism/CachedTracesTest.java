package io.clusterjar.agent.determinism;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.agent.AgentJvm;
import io.clusterjar.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs one seed in new JVMs that share the cache of one build directory. */
@Tag("slow")
class CachedTracesTest {
    private static final FileTime LONG_AGO = FileTime.fromMillis(0);

    @TempDir
    Path build;

    /** Prints the trace hash of a seed. Takes the class directory of the build, and the stack. */
    static final class Program {
        private Program() {}

        public static void main(String[] args) {
            System.setProperty("java.class.path", args[0]);
            System.out.print(SeedSweep.line(Stack.valueOf(args[1]).simulation().runSeed(1)));
        }
    }

    @Test
    void shouldHaveOneTraceWhateverTheCacheContains() throws Exception {
        String classes = Files.createDirectory(build.resolve("classes")).toString();
        Stack stack = Tier.isLong() ? Stack.SPRING : Stack.JEDIS;
        Callable<String> jvm = () -> AgentJvm.run(List.of(), Program.class, classes, stack.name());
        String expected = SeedSweep.line(stack.simulation().runSeed(1));

        try (ExecutorService builds = Executors.newFixedThreadPool(2)) {
            for (Future<String> trace : builds.invokeAll(List.of(jvm, jvm))) {
                assertThat(trace.get()).as("two builds with an empty cache").isEqualTo(expected);
            }
        }
        List<Path> files = cacheFiles();
        assertThat(files).hasSizeGreaterThan(5);

        for (Path file : files) {
            Files.setLastModifiedTime(file, LONG_AGO);
        }
        assertThat(jvm.call()).as("a filled cache").isEqualTo(expected);
        assertThat(files)
                .allSatisfy(file -> assertThat(Files.getLastModifiedTime(file)).isEqualTo(LONG_AGO));

        // The first byte belongs to the key of the agent and the JDK. Every third file stays valid.
        for (int i = 0; i < files.size(); i++) {
            byte[] bytes = Files.readAllBytes(files.get(i));
            bytes[i % 3 == 0 ? 0 : bytes.length / 2] ^= (byte) (i % 3 == 2 ? 0 : 1);
            Files.write(files.get(i), bytes);
        }
        assertThat(jvm.call()).as("outdated and damaged files").isEqualTo(expected);
        assertThat(cacheFiles()).isEqualTo(files);
    }

    private List<Path> cacheFiles() throws IOException {
        try (Stream<Path> files = Files.list(build.resolve("clusterjar-cache"))) {
            return files.sorted().toList();
        }
    }
}
