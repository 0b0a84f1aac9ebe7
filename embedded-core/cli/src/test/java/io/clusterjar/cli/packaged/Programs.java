package io.clusterjar.cli.packaged;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Runs the packaged jar and other programs as child processes. */
final class Programs {
    static final Path JAR = Repository.ROOT.resolve("embedded-core/cli/target/clusterjar.jar");
    static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    private Programs() {}

    /** Runs a process to its end, requires exit code 0, and returns its output. JUnit's timeout ends the wait. */
    static String run(ProcessBuilder builder, Path scratch) throws IOException, InterruptedException {
        Path log = Files.createTempFile(scratch, "output", ".txt");
        Process process =
                builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            int exitCode = process.waitFor();
            String output = Files.readString(log);
            assertThat(exitCode)
                    .as("exit code of %s%n%s", builder.command(), output)
                    .isZero();
            return output;
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
