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
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Fault;
import io.clusterjar.ServerVersion;
import io.clusterjar.engine.config.EdgeSettings;
import io.clusterjar.engine.util.Bytes;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node of a site sets damaged files aside, and starts empty under a new ID. */
class DamageRecoveryTest {
    private static final String NODES = "nodes.conf";
    private static final String PROMISE = "promise";

    private final ProtectedNode edge = new ProtectedNode(
            EmbeddedCluster.builder().unformed(1), config -> config.edge(new EdgeSettings.Site(3, false, null)));
    private final ClusterNode node = edge.node;
    private Object id;
    private Map<String, byte[]> intact;

    @BeforeEach
    void takeSlots() {
        try (var driver = node.client()) {
            driver.execute("REPLCONF", "clusterjar-machine", "DRIVE");
            driver.execute("CLUSTER", "ADDSLOTSRANGE", "0", "16383");
        }
        id = node.execute("CLUSTER", "MYID");
        node.stop();
        intact = edge.files();
    }

    @AfterEach
    void close() {
        edge.close();
    }

    static Stream<String> files() {
        return Stream.of(NODES, PROMISE, MANIFEST, base(1), increment(1));
    }

    private static String asideName(String name) {
        return "damaged-1" + (name.contains("/") ? "." : "/") + name;
    }

    private void assertNewNodeBeside(Map<String, byte[]> files) {
        assertThat(node.execute("CLUSTER", "MYID")).isNotEqualTo(id);
        assertThat(node.slots().isEmpty()).isTrue();
        Map<String, byte[]> after = edge.files();
        files.forEach((name, content) ->
                assertThat(after.get(asideName(name))).as(name).isEqualTo(content));
        assertThat(after).containsKey("damaged-1/reason.txt").doesNotContainKey("damaged-1.pending");
    }

    private void assertRecovers(Map<String, byte[]> files, String damaged) {
        edge.restartWith(files);
        assertNewNodeBeside(files);
        assertThat(edge.pollReport())
                .contains("/node-1/" + damaged, "/node-1/damaged-1")
                .doesNotContain("\0");
    }

    private void assertUndamaged(Map<String, byte[]> files) {
        edge.restartWith(files);
        assertThat(node.execute("CLUSTER", "MYID")).isEqualTo(id);
        assertThat(edge.pollReport()).isNull();
    }

    @ParameterizedTest
    @MethodSource("files")
    void shouldStartAsANewNodeWhenAFileIsMissingEmptyZeroedOrChanged(String name) {
        assertRecovers(with(intact, name, null), name);
        assertRecovers(resized(intact, name, 0), name);
        assertRecovers(with(intact, name, new byte[intact.get(name).length]), name);
        assertRecovers(flipped(intact, name, 10), name);

        id = node.execute("CLUSTER", "MYID");
        assertUndamaged(edge.files());
    }

    @Test
    void shouldNoticeEveryTruncationOfTheIdentityAndAChangedSlot() {
        for (int length = 0; length < intact.get(NODES).length; length++) {
            assertRecovers(resized(intact, NODES, length), NODES);
        }
        assertRecovers(flipped(intact, NODES, Bytes.text(intact.get(NODES)).indexOf("-16383") + 5), NODES);
    }

    @Test
    void shouldDropAnIdentityThatIsTheOnlyFileLeft() {
        assertRecovers(Map.of(NODES, intact.get(NODES)), MANIFEST);
    }

    @Test
    void shouldAcceptAnEditedAddressAndFilesWithoutChecksums() {
        String text = Bytes.text(intact.get(NODES));

        assertUndamaged(with(intact, NODES, Bytes.latin1(text.replaceFirst(" \\S*@\\d+", " 127.0.0.2:1@10001"))));
        assertUndamaged(with(with(intact, PROMISE, null), NODES, Bytes.latin1(text.replaceAll(" cjCheck.*", ""))));
    }

    @Test
    void shouldNotTakeAnInterruptedFirstStartForDamage() {
        edge.restartWith(Map.of());
        id = node.execute("CLUSTER", "MYID");
        Map<String, byte[]> files = edge.files();

        for (String later : new String[] {"has-aof", increment(1), MANIFEST, base(1)}) {
            files.remove(later);
            if (later.equals(increment(1))) {
                files.put(MANIFEST, Bytes.latin1("file appendonly.aof.1.base.rdb seq 1 type b\n"));
            }
            assertUndamaged(files);
        }
    }

    @Test
    void shouldFinishAfterACrashAtEveryStepEvenIfTheRemainingFilesAreIntact() {
        Map<String, byte[]> files = with(intact, "damaged-1.pending", Bytes.latin1("a reason\n"));

        for (String name : intact.keySet()) {
            files.put(asideName(name), files.remove(name));
            edge.restartWith(files);
            assertNewNodeBeside(intact);
        }
        assertThat(edge.pollReport()).contains("a reason");
    }

    @ParameterizedTest
    @MethodSource("files")
    void shouldFinishWhenACrashPrecededTheFirstMove(String name) {
        for (Map<String, byte[]> damaged : List.of(with(intact, name, null), flipped(intact, name, 10))) {
            edge.restartWith(with(damaged, "damaged-1.pending", Bytes.latin1("a reason\n")));

            assertNewNodeBeside(damaged);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"notes.txt", "damaged-1/reason.txt", "damaged-1." + MANIFEST, "damaged-2/reason.txt"})
    void shouldKeepIntactFilesWhenNoneHasMovedSinceThePendingFile(String earlier) {
        assertUndamaged(with(with(intact, earlier, new byte[3]), "damaged-1.pending", Bytes.latin1("a reason\n")));

        assertThat(edge.files()).containsEntry(earlier, new byte[3]).doesNotContainKey("damaged-1.pending");
    }

    @Test
    void shouldMoveNothingUntilTheDiskAcceptsWrites() {
        Map<String, byte[]> files = resized(intact, increment(1), 0);
        edge.install(files);

        Fault full = node.disk().full();
        assertThatThrownBy(node::restart).hasMessageContaining("No space left");
        assertThat(edge.disk.list()).containsExactlyElementsOf(files.keySet());
        full.close();
        node.restart();

        assertThat(edge.pollReport()).contains(increment(1));
    }

    @Test
    void shouldKeepEverySetAndStartHoweverOftenFilesAreDamaged() {
        Map<String, byte[]> files = intact;
        for (int set = 1; set <= 17; set++) {
            edge.restartWith(with(files, NODES, new byte[set]));
            files = edge.files();
        }

        for (int set = 1; set <= 17; set++) {
            assertThat(edge.disk.read("damaged-" + set + "/" + NODES)).hasSize(set);
        }
    }

    @Test
    void shouldRefuseAndMoveNothingWhenIntactFilesNeedAnotherVersion() {
        try (ProtectedNode newer = new ProtectedNode(
                EmbeddedRedis.builder().version(ServerVersion.REDIS_8_8),
                config -> config.edge(new EdgeSettings.Site(3, false, null)))) {
            newer.node.execute("HSETEX", "hash", "EX", "100", "FIELDS", "1", "field", "value");

            assertNeedsAnotherVersion(with(intact, increment(1), newer.disk.read(increment(1))));
            assertNeedsAnotherVersion(with(intact, base(1), newer.disk.read(base(1))));
        }
    }

    private void assertNeedsAnotherVersion(Map<String, byte[]> files) {
        assertThatThrownBy(() -> edge.restartWith(files)).hasMessageContaining("select ServerVersion");
        assertThat(edge.disk.list()).containsExactlyElementsOf(new TreeMap<>(files).keySet());
    }
}
