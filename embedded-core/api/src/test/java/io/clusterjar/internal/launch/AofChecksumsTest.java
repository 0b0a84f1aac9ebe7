package io.clusterjar.internal.launch;

import static io.clusterjar.internal.launch.ProtectedNode.MANIFEST;
import static io.clusterjar.internal.launch.ProtectedNode.base;
import static io.clusterjar.internal.launch.ProtectedNode.flipped;
import static io.clusterjar.internal.launch.ProtectedNode.increment;
import static io.clusterjar.internal.launch.ProtectedNode.resized;
import static io.clusterjar.internal.launch.ProtectedNode.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Fault;
import io.clusterjar.StartFailedException;
import io.clusterjar.engine.config.EdgeSettings;
import io.clusterjar.engine.util.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The AOF of a single edge master: a torn tail is cut off, and any other damage prevents the start. */
class AofChecksumsTest {
    private static final String INCREMENT = increment(1);

    private final ProtectedNode edge = new ProtectedNode(
            EmbeddedRedis.builder(), config -> config.edge(new EdgeSettings.Machine(false, null, false)));
    private final ClusterNode node = edge.node;

    @AfterEach
    void close() {
        edge.close();
    }

    /** Writes three keys, and returns the length of the incremental file before the first and after each. */
    private static List<Integer> write(ProtectedNode target) {
        List<Integer> ends = new ArrayList<>(List.of(target.disk.read(INCREMENT).length));
        for (int i = 0; i < 3; i++) {
            target.node.execute("SET", "key" + i, "value" + i);
            ends.add(target.disk.read(INCREMENT).length);
        }
        return ends;
    }

    private static long writesWithin(List<Integer> ends, int lengthBytes) {
        return ends.stream().skip(1).filter(end -> end <= lengthBytes).count();
    }

    private static ProtectedNode withoutChecksums() {
        return new ProtectedNode(EmbeddedRedis.builder(), config -> {});
    }

    private void assertRefuses(Map<String, byte[]> files, String damaged) {
        assertThatThrownBy(() -> edge.restartWith(files))
                .isInstanceOf(StartFailedException.class)
                .hasMessageContaining("/node-1/" + damaged)
                .hasMessageContaining("does not start empty. Restore a backup")
                .hasMessageNotContaining("redis-check-aof");
        assertThat(edge.files()).usingRecursiveComparison().isEqualTo(files);
    }

    private void assertKeysSurviveAnotherRestart(long keys) {
        assertThat(node.keyCount()).isEqualTo(keys);
        node.execute("SET", "later", "1");
        node.crash();
        node.restart();
        assertThat(node.keyCount()).isEqualTo(keys + 1);
    }

    @Test
    void shouldKeepEveryCompleteWriteAtEveryTruncationPoint() {
        List<Integer> ends = write(edge);
        Map<String, byte[]> files = edge.files();

        for (int length = 0; length < ends.get(0); length++) { // the first batch is fsynced before the file is listed
            assertRefuses(resized(files, INCREMENT, length), INCREMENT);
        }
        for (int length = ends.get(0); length <= ends.get(3); length++) {
            edge.restartWith(resized(files, INCREMENT, length));
            assertKeysSurviveAnotherRestart(writesWithin(ends, length));
        }
    }

    @Tag("slow")
    @Test
    void shouldCutAZeroedTailAtEveryPointWithAndWithoutChecksums() {
        try (ProtectedNode old = withoutChecksums()) {
            for (ProtectedNode writer : List.of(edge, old)) {
                List<Integer> ends = write(writer);
                Map<String, byte[]> files = writer.files();
                for (int length = ends.get(0); length <= ends.get(3); length++) {
                    edge.restartWith(resized(resized(files, INCREMENT, length), INCREMENT, length + 512));
                    assertKeysSurviveAnotherRestart(writesWithin(ends, length));
                }
            }
        }
    }

    @Test
    void shouldKeepTheTailThatItCuts() {
        List<Integer> ends = write(edge);
        Map<String, byte[]> files = edge.files();

        edge.restartWith(resized(files, INCREMENT, ends.get(3) - 1));

        assertThat(edge.disk.read("torn-tail"))
                .isEqualTo(Arrays.copyOfRange(files.get(INCREMENT), ends.get(2), ends.get(3) - 1));
    }

    @Test
    @Tag("slow")
    void shouldRefuseEveryChangedByteOfAWriteAfterACleanShutdown() {
        List<Integer> ends = write(edge);
        node.stop();
        Map<String, byte[]> files = edge.files();

        for (int offset = 0; offset < ends.get(3); offset++) {
            assertRefuses(flipped(files, INCREMENT, offset), INCREMENT);
        }
    }

    @Test
    void shouldTakeOnlyTheLastWriteForTornAfterAKill() {
        List<Integer> ends = write(edge);
        Map<String, byte[]> files = edge.files();

        assertRefuses(flipped(files, INCREMENT, ends.get(2) - 3), INCREMENT);
        edge.restartWith(flipped(files, INCREMENT, ends.get(3) - 3));

        assertThat(node.execute("MGET", "key1", "key2")).isEqualTo(Arrays.asList("value1", null));
    }

    @Test
    void shouldCutAtAHoleInWritesThatHadNoFsync() {
        node.execute("CONFIG", "SET", "appendfsync", "no");
        List<Integer> ends = write(edge);
        Map<String, byte[]> files = edge.files();
        Arrays.fill(files.get(INCREMENT), ends.get(1) + 5, ends.get(2), (byte) 0);

        edge.restartWith(files);

        assertKeysSurviveAnotherRestart(1);
    }

    @Test
    void shouldStartWithTheEarlierWritesOnceTheFileIsCutAtTheReportedByte() {
        List<Integer> ends = write(edge);
        Map<String, byte[]> damaged = flipped(edge.files(), INCREMENT, ends.get(2) - 3);

        assertThatThrownBy(() -> edge.restartWith(damaged)).hasMessageContaining("at byte " + ends.get(1) + ":");
        edge.restartWith(resized(damaged, INCREMENT, ends.get(1)));

        assertKeysSurviveAnotherRestart(1);
    }

    @Tag("slow")
    @Test
    void shouldCheckTheFilesOfARewrite() {
        write(edge);
        edge.rewrite();
        node.execute("SET", "after", "rewrite");
        node.stop();
        Map<String, byte[]> files = edge.files();

        assertRefuses(
                flipped(files, increment(2), Bytes.text(files.get(increment(2))).indexOf("rewrite")), increment(2));
        assertRefuses(flipped(files, base(2), Bytes.text(files.get(base(2))).indexOf("value1")), base(2));
        for (int length = 0; length < files.get(base(2)).length; length++) {
            assertRefuses(resized(files, base(2), length), base(2));
        }
        edge.restartWith(files);
        assertKeysSurviveAnotherRestart(4);
    }

    @Tag("slow")
    @Test
    void shouldRefuseAManifestThatHasLostAnyPart() {
        write(edge);
        Map<String, byte[]> files = edge.files();

        for (int length = 0; length < files.get(MANIFEST).length; length++) {
            assertRefuses(resized(files, MANIFEST, length), MANIFEST);
        }
    }

    @Test
    void shouldRefuseWhenAnyOrAllFilesAreMissing() {
        write(edge);
        Map<String, byte[]> files = edge.files();

        for (String name : List.of(MANIFEST, base(1), INCREMENT)) {
            assertRefuses(with(files, name, null), name);
        }
        assertRefuses(with(with(files, MANIFEST, null), "has-aof", null), MANIFEST);
        files.keySet().removeIf(name -> name.startsWith("appendonlydir/"));
        assertRefuses(files, MANIFEST);
    }

    @Test
    void shouldAddAFileWithChecksumsToAnAofWithoutThem() {
        try (ProtectedNode old = withoutChecksums()) {
            write(old);
            edge.restartWith(old.files());
        }
        node.execute("SET", "new", "checked");
        node.stop();
        Map<String, byte[]> files = edge.files();

        assertRefuses(
                flipped(files, increment(2), Bytes.text(files.get(increment(2))).indexOf("checked")), increment(2));
        assertRefuses(resized(files, INCREMENT, files.get(INCREMENT).length - 1), INCREMENT);
        edge.restartWith(files);
        assertKeysSurviveAnotherRestart(4);
    }

    @Test
    void shouldOpenAnAofWithoutChecksumsOnAFullDisk() {
        try (ProtectedNode old = withoutChecksums()) {
            write(old);
            edge.install(old.files());
        }

        Fault full = node.disk().full();
        node.restart();
        assertThat(node.execute("GET", "key2")).isEqualTo("value2");
        full.close();

        assertKeysSurviveAnotherRestart(3);
    }

    @Test
    void shouldKeepWhatAServerWithoutChecksumsHasAppended() {
        write(edge);
        String appended = "*2\r\n$6\r\nSELECT\r\n$1\r\n0\r\n*3\r\n$3\r\nSET\r\n$1\r\na\r\n$1\r\nb\r\n";

        edge.restartWith(with(edge.files(), INCREMENT, Bytes.latin1(Bytes.text(edge.disk.read(INCREMENT)) + appended)));

        assertKeysSurviveAnotherRestart(4);
    }

    @Test
    @Tag("slow")
    void shouldVerifyABatchThatIsLargerThanItsBuffer() {
        String value = "v".repeat(200_000);
        node.execute("SET", "large", value);
        node.execute("SET", "small", "1");
        node.crash(CrashMode.POWER_LOSS);
        Map<String, byte[]> files = edge.files();

        assertRefuses(flipped(files, INCREMENT, 150_000), INCREMENT);
        edge.restartWith(files);

        assertThat(node.execute("GET", "large")).isEqualTo(value);
    }
}
