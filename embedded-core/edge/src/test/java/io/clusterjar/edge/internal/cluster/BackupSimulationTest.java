package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.ClusterjarException;
import io.clusterjar.CrashMode;
import io.clusterjar.CutMode;
import io.clusterjar.Plane;
import io.clusterjar.edge.TieredSource;
import io.clusterjar.engine.site.backup.TransferRequest;
import io.clusterjar.engine.util.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/** Backups of a site, with faults between their requests. */
@Tag("slow")
class BackupSimulationTest extends TransferFixture {
    @Test
    void shouldStartAgainWhenAPauseEndsBeforeItsSnapshot() throws IOException {
        start(3);
        before("SNAPSHOT", 2, node -> writeRounds(2));

        backUp();

        assertIsAStateThatExisted(2L * ChainedWrites.KEYS);
    }

    @Test
    @Tag("long")
    void shouldGiveUpAndKeepTheOldFileWhenEveryPauseEndsEarly() throws IOException {
        start(3);
        Files.writeString(file(), "previous");
        AtomicInteger attempts = new AtomicInteger();
        beforeRequest = (node, request) -> {
            if (request.equals("SNAPSHOT")) {
                attempts.incrementAndGet();
                site.run(TransferRequest.PAUSE_LIMIT_MS + 1);
            }
        };

        assertThatThrownBy(this::backUp).hasMessageContaining("The pause of writes has ended");

        assertThat(attempts).hasValue(5);
        assertThat(file()).hasContent("previous");
    }

    @Test
    void shouldResumeWritesAndAllowTheNextBackupWhenTheCallerIsKilled() throws IOException {
        start(3);
        before("SNAPSHOT", 1, TransferFixture::kill);
        assertThatThrownBy(this::backUp).isInstanceOf(Killed.class);
        long startMs = site.nowMs();

        writeRounds(1);

        assertThat(site.nowMs() - startMs).isBetween(1000L, TransferRequest.PAUSE_LIMIT_MS + 500);
        backUp();
        assertThat(site.nowMs() - startMs).isBetween(25_000L, TransferRequest.IDLE_LIMIT_MS + 2000);
        assertIsAStateThatExisted(ChainedWrites.KEYS);
    }

    @ParameterizedTest
    @TieredSource(
            value = "SNAPSHOT",
            addsLong = {"PAUSE", "READ"})
    void shouldStartAgainWhenAMachineCrashes(String request) throws IOException {
        start(3);
        writeRounds(1);
        site.run(1000);
        before(request, 1, node -> site.crash(1, CrashMode.PROCESS));

        backUp();

        assertThat(site.isUp(1)).isFalse();
        assertIsAStateThatExisted(ChainedWrites.KEYS);
    }

    @Test
    void shouldNotUseAMasterThatHasBeenReplacedWithoutKnowingIt() throws IOException {
        start(3);
        ClusterNode stale = site.nodes(0).stream()
                .filter(site.cluster.masters()::contains)
                .findFirst()
                .orElseThrow();
        ClusterNode successor = site.cluster.replicasOf(stale).get(0);
        String key = IntStream.range(0, ITEMS)
                .mapToObj(item -> "item:" + item)
                .filter(item -> site.cluster.masterOf(item).equals(stale))
                .findFirst()
                .orElseThrow();
        before("PAUSE", 1, node -> {
            site.cluster
                    .network()
                    .linksOf(stale)
                    .on(Plane.BUS, Plane.REPLICATION)
                    .cut(CutMode.HOLD);
            successor.execute("CLUSTER", "FAILOVER", "TAKEOVER");
            site.run(300);
            successor.execute("SET", key, "new");
            assertThat(stale.execute("GET", key)).isEqualTo("old");
            site.startThread("heal", () -> {
                site.run(3000);
                site.cluster.network().heal();
            });
        });

        backUp();

        assertThat(contentOf(file())).containsEntry(key, "new");
    }

    @Test
    @Tag("long")
    void shouldFailWhenAShardHasNoMaster() {
        start(3);
        site.crash(1, CrashMode.PROCESS);
        site.crash(2, CrashMode.PROCESS);
        long startMs = site.nowMs();

        assertThatThrownBy(this::backUp).isInstanceOf(ClusterjarException.class).hasMessageContaining("has no master");

        assertThat(site.nowMs() - startMs).isBetween(29_000L, 32_000L);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    @Tag("long")
    void shouldHaveEachKeyOnceAndNoStateOfTheSiteWhenAMachineIsBeingAdded() throws IOException {
        start(4);
        execute("SET", OUTBOX_KEY, "event");
        site.start(3, false);
        startWriter();
        AtomicBoolean resized = new AtomicBoolean();
        site.startThread("resize", () -> {
            site.resize(0, 3, true);
            resized.set(true);
        });
        Set<String> stages = new TreeSet<>();
        site.beforeCall = (node, command) -> {
            String request = command.length < 3 ? "" : Bytes.text(command[2]).split(" ", 2)[0];
            if (List.of("FREEZE", "IMPORT", "ACCEPT", "HAND", "RELEASE", "FINISH")
                            .contains(request)
                    && Bytes.text(command[1]).equals("clusterjar-slots")
                    && stages.add(request)) {
                long acknowledged = chain.writes();
                backUp();
                assertIsAStateThatExisted(acknowledged);
            }
        };
        for (int seconds = 0; seconds < 300 && !resized.get(); seconds++) {
            site.run(1000);
        }
        assertThat(resized).isTrue();
        assertThat(stages).hasSize(6);

        restore();

        assertThat(items()).containsOnly("old");
        assertThat(execute("GET", OUTBOX_KEY)).isEqualTo("event");
        assertThat(site.cluster.masters())
                .allSatisfy(master -> assertThat(site.status(master)).startsWith("ACTIVE"));
        site.awaitPlacement(4);
    }
}
