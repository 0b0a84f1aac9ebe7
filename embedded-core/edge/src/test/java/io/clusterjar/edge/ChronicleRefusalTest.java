package io.clusterjar.edge;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ChronicleStorage;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.StartFailedException;
import io.clusterjar.testing.OtherJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts Chronicle storage in a JVM that cannot open it: one without the flags, or with a JDK that is too new. */
@Tag("slow")
class ChronicleRefusalTest {
    @TempDir
    Path directory;

    public static void main(String[] args) throws Exception {
        Path root = Path.of(args[0]);
        List<Callable<AutoCloseable>> starts = List.of(
                EmbeddedRedis.builder().storage(ChronicleStorage.at(root.resolve("new")))::start,
                EdgeRedis.builder(root.resolve("data")).chronicle(100, 100).restoreReplacing(root.resolve("backup.rdb"))
                        ::start);
        for (Callable<AutoCloseable> start : starts) {
            try {
                start.call().close();
            } catch (StartFailedException e) {
                System.out.println(e.getMessage());
            }
        }
    }

    @Test
    void shouldRefuseBeforeAnyFileIsTouched() throws Exception {
        try (EdgeRedis edge = EdgeRedis.builder(directory.resolve("data")).start()) {
            edge.client().set("key", "value");
            edge.backup(directory.resolve("backup.rdb"));
        }
        Map<Path, FileTime> before = modificationTimes();
        int jdk = Runtime.version().feature();
        String reason = jdk == 25
                ? "cannot start: Chronicle Map requires these JVM flags"
                : "cannot start: Chronicle storage does not work on JDK " + jdk + ", so use JDK 25 or";

        Process jvm = OtherJvm.start(System.getProperty("java.home"), List.of(), getClass(), directory.toString());
        String output = new String(jvm.getInputStream().readAllBytes(), UTF_8);

        assertThat(jvm.waitFor()).as(output).isZero();
        assertThat(output.lines().filter(line -> line.contains(reason)))
                .as(output)
                .hasSize(2);
        assertThat(modificationTimes()).isEqualTo(before);
    }

    private Map<Path, FileTime> modificationTimes() throws IOException {
        Map<Path, FileTime> times = new TreeMap<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.toList()) {
                times.put(file, Files.getLastModifiedTime(file));
            }
        }
        return times;
    }
}
