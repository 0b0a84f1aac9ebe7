package io.clusterjar.samples.bench;

import static io.clusterjar.samples.bench.ChildJvms.report;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.agent.ApplicationWorkload;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.plan.FaultMix;
import java.time.Duration;

/** Measures the speed of one client stack in a simulation. Runs in a child JVM that has the agent. */
final class ApplicationScenario {
    static final Duration DURATION = Duration.ofMinutes(2);
    private static final int SEEDS_PER_ROUND = 4;

    /** A client library, and the application that uses it. */
    enum Stack {
        JEDIS("Jedis", Applications.WithJedis.class),
        LETTUCE("Lettuce", Applications.WithLettuce.class),
        REDISSON("Redisson", Applications.WithRedisson.class),
        SPRING_BOOT("Spring Boot with Lettuce", Applications.WithSpringBoot.class);

        private final String label;
        private final Class<?> application;

        Stack(String label, Class<?> application) {
            this.label = label;
            this.application = application;
        }

        String label() {
            return label;
        }
    }

    private ApplicationScenario() {}

    /** Returns the number of measured seeds. As many run before them. */
    static int seeds(int rounds) {
        return rounds * SEEDS_PER_ROUND;
    }

    /** Takes the stack and the number of rounds. */
    public static void main(String[] args) {
        measure(workload(Stack.valueOf(args[0])), Integer.parseInt(args[1]));
    }

    static ApplicationWorkload workload(Stack stack) {
        return ApplicationWorkload.of(stack.application)
                .property("spring.data.redis.timeout", Applications.TIMEOUT.toString())
                .property("spring.data.redis.lettuce.cluster.refresh.period", Applications.REFRESH.toString())
                .scenario(Applications.Requests.class);
    }

    static Simulation simulation(ApplicationWorkload workload) {
        return Simulation.of(EmbeddedCluster.builder().masters(3).replicas(1))
                .faults(FaultMix.standard())
                .duration(DURATION)
                .workload(workload);
    }

    static void measure(ApplicationWorkload workload, int rounds) {
        int seeds = seeds(rounds);
        Simulation simulation = simulation(workload);
        Samples times = new Samples();
        for (int seed = 1; seed <= 2 * seeds; seed++) {
            long startNs = System.nanoTime();
            SeedResult result = simulation.runSeed(seed);
            times.addTimeSince(startNs);
            if (!result.passed() || !result.probes().contains(Applications.SERVED)) {
                throw new IllegalStateException("The run failed or served no request: " + result.report());
            }
        }
        double seedMs = times.medianAfter(seeds);
        report("speed", DURATION.toMillis() / seedMs);
        report("seed", seedMs);
    }
}
