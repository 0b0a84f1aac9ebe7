package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Storage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The padding that a confirming machine keeps at the end of its AOF. */
class AofPaddingTest {
    private static final String INCREMENT = "node-1/appendonlydir/appendonly.aof.1.incr.aof";

    @TempDir
    Path directory;

    private static String read(Path machine) throws IOException {
        return Files.readString(machine.resolve(INCREMENT), StandardCharsets.ISO_8859_1);
    }

    /** Returns the files as a kill would leave them, after a write of {@code k}. */
    private Path killedDirectory() throws IOException {
        Path live = directory.resolve("live");
        Path copy = directory.resolve("copy");
        try (EdgeRedis edge = EdgeRedis.builder(live).start()) {
            edge.client().set("k", "1");
            try (Stream<Path> files = Files.walk(live)) {
                for (Path file :
                        files.filter(each -> !each.toString().endsWith("lock")).toList()) {
                    Files.copy(file, copy.resolve(live.relativize(file)));
                }
            }
        }
        assertThat(read(copy)).endsWith("####\r\n");
        assertThat(read(live)).doesNotContain("####");
        return copy;
    }

    @Test
    void shouldRemoveThePaddingWithoutAWarningAfterAKill() throws IOException {
        Path killed = killedDirectory();
        try (EdgeRedis edge =
                EdgeRedis.builder(killed).config("aof-load-truncated", "no").start()) {
            assertThat(edge.client().incr("k")).isEqualTo(2);
        }
        assertThat(killed.resolve("node-1/torn-tail")).doesNotExist();
    }

    @Test
    void shouldKeepWhatAnotherServerHasAppendedAfterThePadding() throws IOException {
        Path killed = killedDirectory();
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .storage(Storage.directory(killed))
                .config("appendonly", "yes")
                .start()) {
            assertThat(redis.initialMaster().execute("INCR", "k")).isEqualTo(2L);
        }
        try (EdgeRedis edge = EdgeRedis.builder(killed).start()) {
            assertThat(edge.client().get("k")).isEqualTo("2");
        }
    }

    /** A power cut can keep a later sector of a write without the first one. */
    @Test
    void shouldNotTakeAPartOfATornWriteForTheCommandsOfAnotherServer() throws IOException {
        Path killed = killedDirectory();
        StringBuilder file = new StringBuilder(read(killed));
        String part = "*2\r\n$6\r\nSELECT\r\n$1\r\n0\r\n*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$1\r\n2\r\n";
        file.replace(4096, 4096 + part.length(), part);
        Files.writeString(killed.resolve(INCREMENT), file, StandardCharsets.ISO_8859_1);

        try (EdgeRedis edge = EdgeRedis.builder(killed).start()) {
            assertThat(edge.client().get("k")).isEqualTo("1");
        }
    }

    @Test
    void shouldPadOnlyWhileTheWritesAreSmall() throws IOException {
        try (EdgeRedis edge = EdgeRedis.builder(directory).start()) {
            IntStream.range(0, 8).forEach(i -> edge.client().set("k", "v".repeat(200_000)));
            assertThat(read(directory)).endsWith("vvvv\r\n");

            IntStream.range(0, 10).forEach(i -> edge.client().set("k", "v"));
            assertThat(read(directory)).endsWith("####\r\n");
        }
    }

    /** Redis refuses a file in which a line begins with CR or LF. */
    @Test
    void shouldBeginThePaddingLikeAnAnnotationAfterABatchOfAnyLength() throws IOException {
        try (EdgeRedis edge = EdgeRedis.builder(directory).start()) {
            edge.client().set("k", "");
            for (int target = 508; target <= 512; target++) {
                int end = read(directory).indexOf("####");
                int overhead = "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$1000\r\n\r\n".length() + 38;
                int length = 1024 + Math.floorMod(target - end - overhead, 512);

                edge.client().set("k", "v".repeat(length));

                String file = read(directory);
                int next = file.lastIndexOf("v\r\n") + 3;
                assertThat(next % 512).isEqualTo(target % 512);
                assertThat(file.substring(next).split("\r\n")).allMatch(line -> line.matches("#+"));
                edge.client().set("k", "");
            }
        }
    }
}
