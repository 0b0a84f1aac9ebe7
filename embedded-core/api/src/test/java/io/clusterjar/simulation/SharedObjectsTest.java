package io.clusterjar.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.clusterjar.EmbeddedRedis;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SharedObjectsTest {
    private static final Simulation SIMULATION =
            Simulation.of(EmbeddedRedis.builder()).endsWithThreads();

    private final List<String> results = new ArrayList<>();

    @Test
    void shouldCreateOneObjectWhenTheFactoryWaits() {
        play(run -> {
            for (String name : List.of("a", "b", "c")) {
                run.thread(name, () -> results.add(run.shared(String.class, () -> slowly(run, name))));
            }
        });

        assertThat(results).hasSize(3).containsOnly(results.get(0));
    }

    @Test
    void shouldRunTheFactoryOfAWaitingThreadWhenTheFirstThrows() {
        play(run -> {
            run.thread(
                    "first",
                    () -> assertThatIllegalStateException()
                            .isThrownBy(() -> run.shared(String.class, () -> {
                                throw new IllegalStateException(slowly(run, "failed"));
                            })));
            run.thread("second", () -> {
                run.sleep(Duration.ofMillis(1));
                results.add(run.shared(String.class, () -> "second"));
            });
        });

        assertThat(results).containsExactly("second");
    }

    @Test
    void shouldRejectAFactoryThatRequestsItsOwnObject() {
        SeedResult result = SIMULATION
                .workload(run -> run.shared(String.class, () -> run.shared(String.class, () -> "inner")))
                .runSeed(1);

        assertThat(result.report()).contains("kind=java.lang.String was requested by the thread that is creating it");
    }

    private static String slowly(Run run, String value) {
        run.sleep(Duration.ofMillis(10));
        return value;
    }

    private static void play(Workload workload) {
        SIMULATION.workload(workload).run().assertPassed();
    }
}
