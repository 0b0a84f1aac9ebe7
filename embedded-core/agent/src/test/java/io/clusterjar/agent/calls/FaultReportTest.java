package io.clusterjar.agent.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.agent.Application;
import io.clusterjar.agent.ApplicationWorkload;
import io.clusterjar.agent.Instance;
import io.clusterjar.agent.Instances;
import io.clusterjar.agent.Scenario;
import io.clusterjar.agent.Workloads;
import io.clusterjar.simulation.PreparedRun;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.plan.FaultPlan;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/** A report shows the calls around a fault, although idle polls follow it. */
class FaultReportTest {
    public static class Poller implements Application {
        @Override
        public void start(Instance instance) {
            Thread.startVirtualThread(() -> {
                try (Jedis jedis =
                        new Jedis(HostAndPort.from(instance.redis().nodes().getFirst()))) {
                    while (true) {
                        jedis.lpop("mails");
                        jedis.lpop("tickets");
                        Thread.sleep(200);
                    }
                } catch (InterruptedException e) {
                    throw new IllegalStateException(e);
                }
            });
        }
    }

    public static class AwardsTwice implements Scenario {
        @Override
        public void run(Instances apps) throws InterruptedException {
            Instance app = apps.any();
            Thread.sleep(5_000);
            for (int attempt = 0; attempt < 2; attempt++) {
                var _ = catchThrowable(() -> app.execute(() -> award(app, "points")));
            }
            for (int i = 0; i < 50; i++) {
                award(app, "other:" + i);
            }
            Thread sleeper = Thread.startVirtualThread(LockSupport::park);
            sleeper.interrupt();
            Thread.sleep(80_000);
            throw new AssertionError("the points were awarded twice");
        }

        private static void award(Instance app, String key) {
            try (Jedis jedis = new Jedis(HostAndPort.from(app.redis().nodes().getFirst()))) {
                jedis.incr(key);
            }
        }
    }

    @Test
    void shouldShowTheCallsAroundAFaultAndCollapseThePolls() {
        ApplicationWorkload workload = Workloads.of(Poller.class).scenario(AwardsTwice.class);
        Simulation simulation = Simulation.of(EmbeddedRedis.builder())
                .faults(FaultPlan.parse("@1s+10s call clients action=drop-reply pattern=INCR*points"))
                .workload(workload);

        try (PreparedRun run = simulation.prepare(1)) {
            assertThat(run.play(workload).report())
                    .containsSubsequence(
                            "calls around the faults:",
                            "INCR points -> 1 (fault: drop-reply)",
                            "INCR points -> 2",
                            "last calls:",
                            "INCR other:49",
                            "interrupts [virtual-",
                            "app-1 [virtual-3] LPOP tickets -> nil (after 3",
                            " identical calls)");
        }
    }
}
