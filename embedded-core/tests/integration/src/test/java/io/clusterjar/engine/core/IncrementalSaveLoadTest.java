package io.clusterjar.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.admin.InfoText;
import io.clusterjar.engine.command.generic.GenericCommands;
import io.clusterjar.engine.persistence.rdb.RdbCompatibility;
import io.clusterjar.engine.persistence.rdb.RdbInfo;
import io.clusterjar.engine.persistence.snapshot.RdbPersistence;
import io.clusterjar.engine.persistence.snapshot.SaveCommands;
import io.clusterjar.engine.persistence.snapshot.SnapshotLoader;
import io.clusterjar.engine.persistence.snapshot.SnapshotWriter;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.runtime.disk.FaultyDisk;
import io.clusterjar.runtime.disk.MemoryDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests saving and loading of data sets that need several event-loop iterations. */
class IncrementalSaveLoadTest {
    private static final int KEYS = 20_000;

    private final MemoryDisk disk = new MemoryDisk("/data");

    private static final class Node {
        final EngineFixture fixture = new EngineFixture(List.of(), new GenericCommands());
        final Engine engine = fixture.engine();
        final SnapshotWriter snapshotWriter = new SnapshotWriter(engine.env(), engine.dataset());
        final SnapshotLoader loading = new SnapshotLoader(
                engine.env(), engine.dataset(), engine.conditions(), engine.blockedClients(), engine.nestedCalls());
        final RdbPersistence saving;
        final EngineFixture.Client client;

        Node(Disk disk) {
            saving = new RdbPersistence(
                    engine.env(),
                    engine.dataset(),
                    engine.execution(),
                    engine.role(),
                    engine.conditions(),
                    snapshotWriter,
                    loading,
                    disk,
                    () -> RdbInfo.of("7.2.4", 1, 1));
            engine.dataset().attachPersistence(saving);
            engine.commands().add(new SaveCommands(saving));
            engine.role().attachReplicator(new EngineFixture.Recorder() {
                @Override
                public boolean isLoading() {
                    return Node.this.loading.rejectsClients();
                }

                @Override
                public boolean isAsyncLoading() {
                    return Node.this.loading.isAsyncLoading();
                }
            });
            client = fixture.client();
        }

        String call(String line) {
            String reply = client.call(line);
            return reply.substring(0, reply.length() - "\\r\\n".length());
        }

        Node fill() {
            for (int i = 0; i < KEYS; i++) {
                call("SET key:" + i + " value-of-" + i);
            }
            return this;
        }

        String info() {
            InfoText text = new InfoText(client.connection());
            saving.writeInfo(text);
            saving.writeProgress(text);
            return text.toString();
        }

        void assertFilled() {
            assertThat(engine.dataset().databases().size()).isEqualTo(KEYS);
            for (int i = 0; i < KEYS; i += 7) {
                assertThat(call("GET key:" + i)).endsWith("value-of-" + i);
            }
        }
    }

    @Test
    void shouldSavePointInTimeSnapshotWhileKeysChange() {
        Node node = new Node(disk).fill();
        assertThat(node.call("BGSAVE")).isEqualTo("+Background saving started");
        assertThat(node.snapshotWriter.keysWritten()).isBetween(1L, KEYS / 2L);
        assertThat(node.info()).contains("rdb_bgsave_in_progress:1").contains("current_save_keys_total:" + KEYS);
        for (int i = 0; i < KEYS; i += 3) {
            node.call("SET key:" + i + " another");
            node.call("DEL key:" + (i + 1));
            node.call("SET new:" + i + " 1");
        }
        assertThat(disk.read("dump.rdb")).isNull();
        node.fixture.advance(5);

        assertThat(node.info()).contains("rdb_bgsave_in_progress:0").contains("rdb_last_bgsave_status:ok");
        Node restarted = new Node(disk);
        Objects.requireNonNull(restarted.saving.open(false, line -> {})).load(Long.MAX_VALUE);
        restarted.assertFilled();
    }

    @Test
    void shouldKeepServingWhenDiskFillsDuringSave() {
        FaultyDisk full = new FaultyDisk(disk);
        Node node = new Node(full).fill();
        node.call("SAVE");
        node.call("BGSAVE");
        full.setFull(true);
        for (int i = 0; i < KEYS; i++) {
            assertThat(node.call("SET key:" + i + " another")).isEqualTo("+OK");
        }
        node.fixture.advance(5);

        assertThat(node.info()).contains("rdb_last_bgsave_status:err");
        assertThat(node.snapshotWriter.task()).isNull();
        assertThat(disk.list()).containsExactly("dump.rdb");
        full.setFull(false);
        node.call("BGSAVE");
        node.fixture.advance(5);
        assertThat(node.info()).contains("rdb_last_bgsave_status:ok");
    }

    @Test
    void shouldScheduleSaveWhenSnapshotWriterIsBusy() {
        Node node = new Node(disk).fill();
        List<String> ended = new ArrayList<>();
        node.snapshotWriter.start(
                SnapshotWriter.Task.AOF_REWRITE,
                RdbInfo.of("7.2.4", 1, 1),
                (bytes, offset, length) -> {},
                failure -> ended.add(String.valueOf(failure)));
        assertThat(node.call("BGSAVE"))
                .startsWith("-ERR Another child process is active (AOF?): can't BGSAVE right now.");
        assertThat(node.call("BGSAVE SCHEDULE")).isEqualTo("+Background saving scheduled");
        assertThat(node.saving.inProgress()).isFalse();

        node.fixture.advance(5);

        assertThat(ended).containsExactly("null");
        assertThat(node.saving.saves()).isEqualTo(1);
        node.fixture.advance(5);
        assertThat(disk.list()).containsExactly("dump.rdb");
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource(names = "VERIFY", mode = EnumSource.Mode.EXCLUDE)
    void shouldReportLoadingToClients(SnapshotLoader.Mode manner) {
        new Node(disk).fill().call("SAVE");
        Node node = new Node(new MemoryDisk("/other"));
        node.call("SET old 1");
        List<String> ended = new ArrayList<>();
        ByteSource rdb = Objects.requireNonNull(disk.open("dump.rdb"));

        node.loading.start(
                rdb, manner, RdbCompatibility.DEFAULT, (loader, failure) -> ended.add(loader.loaded() + " " + failure));

        boolean serves = manner == SnapshotLoader.Mode.SWAP_ASYNC;
        assertThat(node.call("GET old"))
                .isEqualTo(serves ? "$1\\r\\n1" : "-LOADING Redis is loading the dataset in memory");
        assertThat(node.call("BGSAVE")).startsWith("-LOADING");
        assertThat(node.info())
                .startsWith("loading:" + (serves ? 0 : 1) + "\r\nasync_loading:" + (serves ? 1 : 0) + "\r\n")
                .contains("loading_total_bytes:" + rdb.lengthBytes())
                .containsPattern("loading_loaded_perc:[1-9]");
        assertThat(ended).isEmpty();
        node.fixture.advance(5);
        assertThat(ended).containsExactly(KEYS + " null");
        assertThat(node.info()).contains("loading:0").doesNotContain("loading_total_bytes");
        node.assertFilled();
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void shouldKeepOldDataAfterFailedLoadUnlessLoadingInPlace(SnapshotLoader.Mode manner) {
        new Node(disk).fill().call("SAVE");
        byte[] file = Objects.requireNonNull(disk.read("dump.rdb"));
        file[file.length - 1] ^= 1;
        Node node = new Node(new MemoryDisk("/other"));
        node.call("SET old 1");
        List<String> ended = new ArrayList<>();

        node.loading.start(
                ByteSource.of(file),
                manner,
                RdbCompatibility.DEFAULT,
                (loader, failure) -> ended.add(String.valueOf(failure)));
        node.loading.finish();

        assertThat(ended).singleElement().asString().startsWith("wrong checksum at byte ");
        assertThat(node.call("EXISTS old")).isEqualTo(manner == SnapshotLoader.Mode.FLUSH_FIRST ? ":0" : ":1");
        assertThat(node.engine.dataset().databases().size())
                .isEqualTo(manner == SnapshotLoader.Mode.FLUSH_FIRST ? 0 : 1);
    }

    @Test
    void shouldFsyncLargeFileIncrementally() {
        FaultyDisk slow = new FaultyDisk(disk);
        Node node = new Node(slow);
        List<Consumer<@Nullable Throwable>> syncs = new ArrayList<>();
        slow.attach(new FaultyDisk.Owner() {
            @Override
            public void runInBackground(
                    long atLeastMs, @Nullable Runnable work, Consumer<@Nullable Throwable> whenDone) {
                syncs.add(whenDone);
            }
        });
        node.fixture.config().set("rdbcompression", "no");
        for (int i = 0; i < 40; i++) {
            node.call("SETRANGE long:" + i + " 1000000 x");
        }
        node.call("BGSAVE");
        node.fixture.advance(50);
        long written = node.snapshotWriter.keysWritten();
        assertThat(written).isBetween(16L, 18L); // pauses after 16 MB until the fsync completes
        node.call("SET long:0 short"); // keys about to change are still written
        node.call("SET long:1 short");
        node.fixture.advance(50);
        assertThat(node.snapshotWriter.keysWritten()).isBetween(written, written + 2);

        while (node.saving.inProgress()) {
            assertThat(syncs).hasSize(1);
            syncs.remove(0).accept(null);
            node.fixture.advance(50);
        }

        Node restarted = new Node(disk);
        Objects.requireNonNull(restarted.saving.open(false, line -> {})).load(Long.MAX_VALUE);
        assertThat(restarted.engine.dataset().databases().size()).isEqualTo(40);
        assertThat(restarted.call("STRLEN long:0")).isEqualTo(":1000001");
    }
}
