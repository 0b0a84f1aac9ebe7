package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.edge.TieredSource;
import io.clusterjar.edge.internal.monitor.StopAdvice;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A machine that starts again after its removal, as it must to deliver its events. Runs in virtual time. */
@Tag("slow")
class RemovedMachineTest {
    private static final long SEED = Long.getLong("clusterjar.test.seed", 1);
    private static final long OBSERVED_MS = 40_000;
    private static final int REMOVED = 3;

    private ResizedSite run;
    private SimulatedSite site;

    @AfterEach
    void close() {
        run.close();
    }

    @ParameterizedTest
    @TieredSource(
            value = "2, true",
            addsLong = {"1, true", "2, false"})
    void shouldKeepEveryCopyWhenARemovedMachineRunsAndStops(int replicas, boolean wasOff) {
        form(4, 4, replicas);
        remove(REMOVED, wasOff);
        List<String> before = remainingIds();

        run.start(REMOVED);
        site.run(OBSERVED_MS);

        assertThat(remainingIds()).as(run::describe).isEqualTo(before);
        assertStopsWithoutHarm(3);
    }

    @ParameterizedTest
    @Tag("long")
    @ValueSource(booleans = {false, true})
    void shouldGiveItNoCopyWhenAnotherMachineIsDownOrReplaced(boolean replaced) {
        form(4, 4, 2);
        remove(REMOVED, true);
        run.crash(0, CrashMode.POWER_LOSS);

        run.start(REMOVED);
        site.run(OBSERVED_MS);
        site.start(0, replaced);
        site.run(OBSERVED_MS);

        assertStopsWithoutHarm(3);
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource({"true, false", "true, true", "false, true"})
    void shouldGiveItNoCopyWhenTheSiteIsResizedAgain(boolean grows, boolean runsMeanwhile) {
        form(5, grows ? 4 : 5, 2);
        remove(REMOVED, true);
        if (runsMeanwhile) {
            run.start(REMOVED);
            site.run(OBSERVED_MS);
        }

        if (grows) {
            run.start(4);
            add(4);
        } else {
            remove(4, false);
        }
        run.start(REMOVED);
        site.run(OBSERVED_MS);

        assertHasNoCopy();
        remove(REMOVED, true);
        awaitHealth(grows ? 4 : 3);
    }

    @Test
    @Tag("long")
    void shouldRemoveAMachineWhenItHasStoppedWithoutBeingAdded() {
        form(4, 3, 1);
        remove(2, false);
        run.start(3);
        site.run(OBSERVED_MS);
        run.crash(3, CrashMode.PROCESS);
        site.run(OBSERVED_MS);

        site.resize(0, 3, false);

        awaitHealth(2);
    }

    @Test
    @Tag("long")
    void shouldUseItWhenADeadMachineIsRemovedFromASiteOfMinimumSize() {
        form(4, 4, 2);
        remove(REMOVED, true);
        run.crash(1, CrashMode.POWER_LOSS);
        site.start(REMOVED, true);
        site.run(OBSERVED_MS);

        site.resize(0, 1, false);

        awaitHealth(3);
    }

    @ParameterizedTest
    @TieredSource(
            value = "false, 0",
            addsLong = {"false, 40000", "true, 0"})
    void shouldAddItAgainWhenThatIsRequested(boolean emptied, long delayMs) {
        form(4, 4, 1);
        remove(REMOVED, true);
        site.start(REMOVED, emptied);
        site.run(delayMs);

        add(REMOVED);

        awaitHealth(4);
    }

    @ParameterizedTest
    @Tag("long")
    @ValueSource(booleans = {false, true})
    void shouldAddAMachineWhenTheOthersHaveJustForgottenIt(boolean isListed) {
        form(4, isListed ? 4 : 3, 1);
        if (!isListed) {
            run.start(3);
            add(3);
        }
        remove(3, false);
        run.start(3);
        site.run(OBSERVED_MS);
        assertStopsWithoutHarm(3);

        run.start(3);
        add(3);

        awaitHealth(4);
    }

    private void form(int machines, int founders, int replicas) {
        run = new ResizedSite(SEED, machines, founders, replicas, builder -> {});
        site = run.site;
        site.driversBackOff = true;
    }

    private void add(int machine) {
        assertThatCode(() -> site.resize(0, machine, true)).as(run::describe).doesNotThrowAnyException();
    }

    private void remove(int machine, boolean isOff) {
        if (isOff) {
            run.crash(machine, CrashMode.PROCESS);
        }
        site.resize(0, machine, false);
        run.crash(machine, CrashMode.PROCESS);
    }

    /** A node that gives up its copy gets a new ID. */
    private List<String> remainingIds() {
        return IntStream.range(0, REMOVED)
                .mapToObj(site::nodes)
                .flatMap(List::stream)
                .map(ClusterNode::id)
                .toList();
    }

    private void assertHasNoCopy() {
        assertThat(site.nodes(REMOVED)).as(run::describe).allMatch(node -> node.isMaster() && node.keyCount() == 0);
    }

    private void assertStopsWithoutHarm(int machines) {
        assertHasNoCopy();
        run.crash(REMOVED, CrashMode.PROCESS);
        awaitHealth(machines);
    }

    private void awaitHealth(int machines) {
        run.await(() -> site.misplacement(machines));
        run.await(() -> run.machines().filter(site::isUp).allMatch(this::isHealthy) ? "" : "a machine is unhealthy");
        run.checkData();
    }

    private boolean isHealthy(int machine) {
        return site.isClean(machine) && (site.replicas() < 2 || site.stopAdvice(machine) == StopAdvice.Kind.SAFE);
    }
}
