package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.CrashMode;
import io.clusterjar.edge.internal.transfer.LiveRestore;
import java.io.IOException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores of a site, with faults between their requests. */
@Tag("slow")
class RestoreSimulationTest extends TransferFixture {
    /** Leaves a backup with the value {@code old}, and a site with the value {@code new} and one more key. */
    private void startWithNewerData() {
        start(3);
        backUp();
        fill("new");
        execute("SET", "later", "new");
        execute("SET", OUTBOX_KEY, "event");
    }

    private void assertIsRestored() throws IOException {
        assertThat(items()).containsOnly("old");
        assertThat(execute("GET", "later")).isNull();
        assertThat(execute("GET", MARKER)).isNull();
        assertThat(execute("GET", OUTBOX_KEY)).isEqualTo("event");
        assertThat(contentOf(oldData()).values()).hasSize(ITEMS + 1).containsOnly("new");
    }

    @Test
    void shouldKeepTheRestoredDataWhenThePowerFailsAtOnce() throws IOException {
        site = new SimulatedSite(1, 3, 3, 1, false, builder -> builder.config("appendfsync", "no"));
        IntStream.range(0, 3).forEach(machine -> site.start(machine, false));
        site.awaitPlacement(3);
        fill("old");
        backUp();
        fill("new");

        restore();
        IntStream.range(0, 3).forEach(machine -> site.crash(machine, CrashMode.POWER_LOSS));
        IntStream.range(0, 3).forEach(machine -> site.start(machine, false));

        assertThat(items()).containsOnly("old");
        assertThat(execute("GET", MARKER)).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"HOLD", "CLEAR", "WRITE"})
    void shouldFinishTheRestoreWhenAMachineRestarts(String request) throws IOException {
        startWithNewerData();
        site.run(1000);
        before(request, 2, node -> {
            site.crash(1, CrashMode.PROCESS);
            site.start(1, false);
        });

        assertThat(restore().oldData()).isEqualTo(oldData());

        assertIsRestored();
    }

    @Test
    void shouldRejectClientsDuringARestoreAndRefuseBackupsWhenItWasKilled() throws IOException {
        startWithNewerData();
        before("WRITE", 2, node -> {
            assertThatThrownBy(() -> site.cluster.masterOf("later").execute("GET", "later"))
                    .hasMessageContaining("LOADING A backup is being restored");
            site.run(10_000);
            assertThat(site.health(0).reasons().toString()).contains("a restore");
            kill(node);
        });
        assertThatThrownBy(this::restore).isInstanceOf(Killed.class);

        assertThat(execute("GET", MARKER)).contains(file().toString(), oldData().toString());
        site.run(1000);
        assertThat(IntStream.range(0, site.machines()).mapToObj(site::health))
                .anyMatch(health -> !health.isReady() && health.toString().contains("a restore has not finished"));
        assertThatThrownBy(this::backUp).hasMessageContaining("a restore has not finished");
        assertThatThrownBy(() -> LiveRestore.run(caller(), file(), null))
                .hasMessageContaining("the data of a restore that has not finished");
        assertThatThrownBy(this::restore).hasMessageContaining("already exists");

        assertThat(LiveRestore.run(caller(), file(), directory.resolve("partial.rdb"))
                        .warnings())
                .anyMatch(warning -> warning.contains("partial.rdb has only the data of a restore"));
        assertIsRestored();
    }

    @Test
    void shouldChangeNothingWhenAShardCannotConfirmWrites() {
        startWithNewerData();
        site.run(1000);
        site.crash(1, CrashMode.PROCESS);
        site.run(20_000);

        assertThatThrownBy(this::restore).hasMessageContainingAll("cannot confirm writes", "The data is unchanged");

        assertThat(items()).containsOnly("new");
    }

    @Test
    void shouldNameTheOldDataWhenTheSiteFailsForGoodDuringARestore() throws IOException {
        startWithNewerData();
        before("WRITE", 2, node -> {
            site.crash(1, CrashMode.PROCESS);
            site.crash(2, CrashMode.PROCESS);
        });

        assertThatThrownBy(this::restore)
                .hasMessageContainingAll("MAY BE INCOMPLETE", oldData().toString());

        assertThat(contentOf(oldData()).values()).hasSize(ITEMS + 1).containsOnly("new");
    }
}
