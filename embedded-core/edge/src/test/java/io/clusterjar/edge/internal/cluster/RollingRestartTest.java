package io.clusterjar.edge.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.CrashMode;
import io.clusterjar.edge.TieredSource;
import io.clusterjar.edge.internal.monitor.StopAdvice.Kind;
import io.clusterjar.testing.Tier;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("slow")
class RollingRestartTest {
    private static final long SLOW_RESYNC_MS = 2 * ClusterDriver.HANDOVER_LIMIT.toMillis();

    /** Allows for the random delays of a simulated driver. */
    private static final long PROMPT_MS = 6000;

    /** An even seed has one replica, and an odd one two. */
    static LongStream seeds() {
        String[] ends = System.getProperty("clusterjar.test.rollingSeeds", Tier.select("3", "3", "2-3"))
                .split("-", -1);
        return LongStream.rangeClosed(Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1]));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void shouldKeepWritingWhenThePreviousMachineIsOnlyReady(long seed) throws InterruptedException {
        try (RollingRestart restart = new RollingRestart(seed, 1 + (int) (seed % 2), 6000)) {
            restart.run(machine -> restart.site.health(machine).isReady(), false);
        }
    }

    @ParameterizedTest(name = "seed {0}")
    @Tag("long")
    @MethodSource("seeds")
    void shouldKeepWritingWhenAResyncOutlastsTheHandover(long seed) throws InterruptedException {
        try (RollingRestart restart = new RollingRestart(seed, 1 + (int) (seed % 2), SLOW_RESYNC_MS)) {
            restart.run(restart.site::isSynced, true);
        }
    }

    @Test
    void shouldAdviseToWaitAndCloseAtTheLimitWhenAResyncTakesLonger() throws InterruptedException {
        try (RollingRestart restart = new RollingRestart(1, 2, SLOW_RESYNC_MS)) {
            SimulatedSite site = restart.site;
            site.close(0);
            restart.overflowBacklogs();
            restart.start(0, false);
            restart.await(
                    () -> site.stopAdvice(1) == Kind.WAIT && site.health(0).isReady());
            assertThat(site.isSynced(0)).isFalse();
            long limitMs = site.nowMs() + ClusterDriver.HANDOVER_LIMIT.toMillis();

            assertThat(site.close(1)).endsWith("has yet to catch up");

            assertThat(site.nowMs()).isBetween(limitMs, limitMs + PROMPT_MS);
        }
    }

    @Test
    void shouldKeepTheSurvivorsSyncedAndLetThemStartWithoutTheThird() {
        try (SimulatedSite site = SimulatedSite.formed(3, 2)) {
            site.run(5000);
            site.crash(0, CrashMode.PROCESS);
            for (int i = 0; i < 100; i++) {
                site.run(200);
                assertThat(List.of(1, 2))
                        .allMatch(
                                each -> site.isSynced(each) == site.health(each).isReady());
            }
            assertThat(List.of(1, 2))
                    .allMatch(site::isSynced)
                    .map(site::stopAdvice)
                    .containsOnly(Kind.UNSAFE);

            List.of(1, 2).forEach(machine -> site.crash(machine, CrashMode.PROCESS));
            List.of(1, 2).forEach(machine -> site.start(machine, false));
            site.run(40_000);

            assertThat(List.of(1, 2)).as(site::describe).allMatch(site::isSynced);
        }
    }

    @ParameterizedTest
    @TieredSource(
            value = "3, 2, SAFE, true",
            addsLong = {"3, 2, SAFE, false", "3, 1, UNSAFE, true", "2, 1, UNSAFE, false", "3, 0, UNSAFE, false"})
    void shouldStopAWholeSitePromptly(int machines, int replicas, Kind advice, boolean atOnce) {
        try (SimulatedSite site = SimulatedSite.formed(machines, replicas)) {
            site.run(5000);
            List<Integer> all = IntStream.range(0, machines).boxed().toList();
            assertThat(all).allMatch(site::isSynced).map(site::stopAdvice).containsOnly(advice);
            List<String> unfinished = new ArrayList<>();

            for (int machine : all) {
                site.startThread("close-" + machine, () -> unfinished.add(site.close(machine)));
                if (!atOnce || machine == machines - 1) {
                    site.run(PROMPT_MS);
                    assertThat(unfinished)
                            .as(site::describe)
                            .hasSize(machine + 1)
                            .containsOnly("");
                }
            }
        }
    }
}
