package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.CrashMode;
import io.clusterjar.edge.TieredSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/** A machine that is added while another is down. Its peers decide whether the site grows. Runs in virtual time. */
@Tag("slow")
class AddedReplacementTest {
    private static final int DOWN = 1;
    private static final int ADDED = 3;

    private ResizedSite run;
    private SimulatedSite site;

    @AfterEach
    void close() {
        run.close();
    }

    @ParameterizedTest
    @TieredSource(value = "2, 0, 0, 0", addsLong = "1, 2, 15000, 1000")
    void shouldAddNoShardWhenTheMachineIsAReplacement(int replicas, int caller, long downMs, long callDelayMs) {
        formAndCrash(replicas, CrashMode.POWER_LOSS);
        site.run(downMs);
        site.setPeers(ADDED, 0, 2, ADDED);
        run.start(ADDED);
        site.run(callDelayMs);

        site.resize(caller, ADDED, true);

        awaitHealth(3);
    }

    /** Gossip omits a node that refuses connections, so the replacement never learns its ID. */
    @Test
    @Tag("long")
    void shouldReplaceAMachineWhenItsPortsRefuseConnections() {
        formAndCrash(1, CrashMode.PROCESS);
        site.run(15_000);
        site.setPeers(ADDED, 0, 2, ADDED);
        run.start(ADDED);

        site.resize(0, ADDED, true);

        awaitHealth(3);
    }

    @Test
    void shouldAddAShardWhenAListedMachineReturnsAfterItWasForgotten() {
        addWhileAListedMachineIsForgotten();

        site.start(DOWN, true);

        awaitHealth(4);
    }

    @Test
    @Tag("long")
    void shouldEndAStoredAdditionWhenThePeersOfTheAddedMachineAreCorrected() {
        addWhileAListedMachineIsForgotten();

        restartWithoutTheDeadPeer(ADDED);

        awaitHealth(3);
    }

    @Test
    @Tag("long")
    void shouldEndAStoredAdditionWhenAnOlderMemberIsAdded() {
        addWhileAListedMachineIsForgotten();

        site.resize(0, 2, true);

        awaitHealth(3);
    }

    private void formAndCrash(int replicas, CrashMode mode) {
        run = ResizedSite.growing(3, replicas);
        site = run.site;
        site.driversBackOff = true;
        run.crash(DOWN, mode);
    }

    private void addWhileAListedMachineIsForgotten() {
        formAndCrash(2, CrashMode.POWER_LOSS);
        run.addLastMachine();
        run.await(() -> site.health(0).reasonCodes().contains("RESIZING") ? "" : "the addition has not begun");
        restartWithoutTheDeadPeer(0);
        run.await(() -> site.misplacement(3));
        site.run(10_000);
        assertThat(site.health(0).reasonCodes()).as(run::describe).contains("RESIZING");
    }

    private void restartWithoutTheDeadPeer(int machine) {
        run.crash(machine, CrashMode.PROCESS);
        site.setPeers(machine, 0, 2, ADDED);
        run.start(machine);
    }

    private void awaitHealth(int shards) {
        run.await(() -> site.misplacement(shards));
        run.await(() -> run.machines().filter(site::isUp).allMatch(site::isClean) ? "" : "a machine is unhealthy");
        assertThat(run.owners())
                .map(owner -> ResizeGoal.parse(0, run.recordOf(owner).goal()).shards())
                .containsOnly(shards);
        run.checkData();
    }
}
