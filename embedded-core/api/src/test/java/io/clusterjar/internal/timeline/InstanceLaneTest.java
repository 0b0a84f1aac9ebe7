package io.clusterjar.internal.timeline;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.simulation.FakeApp;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.plan.FaultPlan;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 5, unit = TimeUnit.MINUTES)
class InstanceLaneTest {
    @Test
    void shouldDrawTheStatesAndFaultsOfEachInstance(@TempDir Path directory) throws IOException, InterruptedException {
        Simulation simulation = Simulation.of(EmbeddedCluster.builder().masters(3))
                .faults(FaultPlan.parse("""
                        @1s+3s crash client(app-1)
                        @2s+2s crash node-2
                        @5s+4s pause client(app-2)
                        @6s+3s isolate client(app-1)
                        """))
                .workload(new FakeApp(run -> run.schedule(
                        ofSeconds(11), () -> FakeApp.failIn(run, "app-2", "lock", "two instances hold the lock"))));
        String page = simulation.timelineOf(simulation.runSeed(1)).html();

        Browser.Page shown = Browser.orSkip(directory).open(page, """
                timeline.fit();
                const drawn = name => timeline.hits().filter(h => h.bar && h.lane.name === name).map(h => h.bar.life).join();
                return {first: drawn('app-1'), second: drawn('app-2'), shaded: model.faults.map(f => [...f.side]).join(),
                  label: document.querySelector('.lane[data-lane=app-1] small').textContent, failed: model.violations[0].lane,
                  cause: causalPast(model, model.violations[0]).has(model.events.find(e => e.kind === 'crashed' && e.lane === 'node-2').i)};
                """);

        assertThat(shown.answer())
                .contains("\"first\":\"up,down,up\",\"second\":\"up,paused,up\"")
                .contains("\"shaded\":\"app-1,node-2,app-2,app-1\"")
                .contains("\"label\":\"instance\",\"failed\":\"app-2\",\"cause\":true")
                .endsWith("\"wrong\":[]}");
    }
}
