package io.clusterjar.cli.packaged;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.testing.Repository;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Follows the manual's steps for a faster start, in a directory of its own. */
@Tag("slow")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the steps run in sh")
class FastStartIT {
    private static final String CACHED = " source: shared objects file";

    @TempDir
    Path directory;

    @TempDir
    Path home;

    @BeforeEach
    void copyJar() throws IOException {
        Files.copy(Programs.JAR, directory.resolve("clusterjar.jar"));
    }

    @Test
    void shouldUseTheAotCacheOfAnEdgeMachineOnlyWhileItIsValid() throws Exception {
        Files.copy(Repository.ROOT.resolve("samples/edge-deployment/clusterjar"), directory.resolve("clusterjar"));
        String version = shell("sh clusterjar --version");
        assertThat(version).matches("clusterjar \\S+\\n");

        shell("sh clusterjar edge warm-up");
        Path cache = directory.resolve("clusterjar.aot");
        assertThat(classLog("sh clusterjar --version")).contains("io.clusterjar.cli.Main" + CACHED);

        flipByte(cache);
        assertThat(shell("sh clusterjar --version")).as("a damaged cache").isEqualTo(version);
        assertThat(classLog("sh clusterjar --version")).doesNotContain("io.clusterjar.cli.Main" + CACHED);
        flipByte(cache);

        changeJar();
        assertThat(shell("sh clusterjar --version")).as("an outdated cache").isEqualTo(version);
        assertThat(classLog("sh clusterjar --version")).doesNotContain("io.clusterjar.cli.Main" + CACHED);
    }

    @Test
    void shouldFailTheWarmUpWhenItCreatesNoCache() throws Exception {
        Files.copy(Repository.ROOT.resolve("samples/edge-deployment/clusterjar"), directory.resolve("clusterjar"));
        Path java = Files.createDirectories(directory.resolve("runtime/bin")).resolve("java");
        // As on a read-only disk, the training run succeeds without a cache.
        Files.writeString(
                java, "#!/bin/sh\ncase \"$*\" in *warm-up) exit 0;; esac\nexec '" + Programs.JAVA + "' \"$@\"\n");
        assertThat(java.toFile().setExecutable(true)).isTrue();

        assertThat(shell("sh clusterjar edge warm-up; echo status=$?"))
                .contains("no AOT cache was created", "status=1");
    }

    @Test
    void shouldUseTheArchiveOfTheToolOnlyWhileItIsValid() throws Exception {
        String page = Files.readString(Repository.ROOT.resolve("docs/guides/tests/command-line.md"));
        String section = page.substring(page.indexOf("## Call the tool from scripts"));
        String[] blocks = section.split("```(bash)?\\n", -1);
        shell("set -e\n" + blocks[1].replace(" up -- ", " up --port 0 -- "));
        String elsewhere = blocks[1].lines().findFirst().orElseThrow() + "; cd /; ";
        String help = elsewhere + blocks[3].strip().replaceFirst("status$", "--help");
        String expected = shell("java -jar clusterjar.jar --help");

        assertThat(shell(help)).isEqualTo(expected);
        assertThat(classLog(help)).contains("io.clusterjar.cli.Main" + CACHED, "picocli.CommandLine" + CACHED);

        changeJar();
        assertThat(shell(help)).isEqualTo(expected);
        assertThat(classLog(help)).doesNotContain("io.clusterjar.cli.Main" + CACHED);
    }

    private String classLog(String command) throws Exception {
        return shell("export JAVA_TOOL_OPTIONS=-Xlog:class+load; " + command);
    }

    private String shell(String script) throws Exception {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", script).directory(directory.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("CLUSTERJAR_"));
        builder.environment().put("CLUSTERJAR_HOME", home.toString());
        builder.environment()
                .merge("PATH", Path.of(Programs.JAVA).getParent().toString(), (old, jdk) -> jdk + ":" + old);
        return Programs.run(builder, home);
    }

    /** The JVM does not start if the objects at the end of a cache are damaged. */
    private static void flipByte(Path file) throws IOException {
        assertThat(file.toFile().setWritable(true)).isTrue();
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(bytes.length() / 100 * 99);
            int value = bytes.read();
            bytes.seek(bytes.length() / 100 * 99);
            bytes.write(~value);
        }
    }

    private void changeJar() throws IOException {
        try (FileSystem jar = FileSystems.newFileSystem(directory.resolve("clusterjar.jar"))) {
            Files.writeString(jar.getPath("upgraded"), "a later build");
        }
    }
}
