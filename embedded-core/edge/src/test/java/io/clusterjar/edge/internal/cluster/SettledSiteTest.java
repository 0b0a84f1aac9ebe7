package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.CrashMode;
import io.clusterjar.ServerVersion;
import io.clusterjar.edge.TieredSource;
import io.clusterjar.simulation.plan.FaultSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/** The drivers of a settled site send few requests, and still react soon to a change. */
@Tag("slow")
class SettledSiteTest {
    private static final int NODES = 9;

    @Test
    void shouldObserveRarelyWhileClientsWrite() {
        try (SimulatedSite site = settled()) {
            List<String> commands = record(site);
            SiteWorkload workload = new SiteWorkload(site);

            for (int second = 0; second < 60; second++) {
                assertThat(workload.write(0, "a", true)).isEmpty();
                site.run(1000);
            }

            assertThat(Collections.frequency(commands, "DBSIZE") / NODES).isBetween(4, 7);
            assertThat(site.isClean(0)).isTrue();
        }
    }

    @ParameterizedTest
    @TieredSource(
            value = "config node-4 name=maxmemory value=1, rejects writes",
            addsLong = {
                "skew node-7 offset=2h, clock of 127.0.0.1:7006",
                "partition node-1 node-7,node-8,node-9 planes=client, unreachable"
            })
    void shouldReportAFaultOfAnotherMachineBeforeTheNextObservation(String fault, String reason) {
        try (SimulatedSite site = settled()) {
            awaitObservation(site);

            site.cluster.inject(FaultSpec.parse(fault));
            site.run(4000);

            assertThat(site.health(0).reasons()).anyMatch(text -> text.contains(reason));
        }
    }

    @Test
    @Tag("long")
    void shouldReportTheCrashOfAnotherMachinesReplicaBeforeTheNextObservation() {
        try (SimulatedSite site = settled()) {
            awaitObservation(site);

            site.nodes(2).get(1).crash(CrashMode.POWER_LOSS);
            site.run(4000);

            assertThat(site.isClean(0)).isFalse();
        }
    }

    @Test
    void shouldReportWhatOnlyAnObservationShowsWhenTheLastHasExpired() {
        try (SimulatedSite site = settled()) {
            int replicaPort = site.servers(2).get(1).clientAddress().port();
            site.beforeCall = (node, command) -> {
                if (node.port() == replicaPort) {
                    throw new IOException("refused");
                }
            };

            site.run(SettledSite.MAX_AGE_MS + 4000);

            assertThat(site.health(0).reasons()).anyMatch(text -> text.contains("refused"));
        }
    }

    /** Two replicas move. Gossip and the patience of the planner would need more than three node timeouts for that. */
    @Test
    @Tag("long")
    void shouldAddAMachineWithoutWaitingForGossip() {
        try (SimulatedSite site = new SimulatedSite(1, 4, 3, 2, ServerVersion.REDIS_7_2)) {
            IntStream.range(0, 3).forEach(machine -> site.start(machine, false));
            site.awaitPlacement(3);
            site.run(2 * ClusterDriver.SETTLING_MS);
            site.start(3, false);
            long startMs = site.nowMs();

            site.resize(0, 3, true);

            assertThat(site.nowMs() - startMs).as(site::describe).isLessThan(15_000);
            assertThat(site.misplacement(4)).isEmpty();
        }
    }

    private static SimulatedSite settled() {
        SimulatedSite site = SimulatedSite.formed(3, 2);
        site.run(2 * ClusterDriver.SETTLING_MS);
        return site;
    }

    /** Records the commands of the first machine's driver. */
    private static List<String> record(SimulatedSite site) {
        List<String> commands = new ArrayList<>();
        site.beforeCall = (node, command) -> {
            if (Thread.currentThread().getName().contains("driver-0")) {
                commands.add(new String(command[0], StandardCharsets.UTF_8));
            }
        };
        return commands;
    }

    /** Returns just after an observation of the first machine, so that its next one is not due for a while. */
    private static void awaitObservation(SimulatedSite site) {
        List<String> commands = record(site);
        for (long waitedMs = 0; !commands.contains("DBSIZE"); waitedMs += 500) {
            assertThat(waitedMs).isLessThan(2 * SettledSite.MAX_AGE_MS);
            site.run(500);
        }
        site.run(1000);
    }
}
