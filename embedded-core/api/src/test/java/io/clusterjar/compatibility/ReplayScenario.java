package io.clusterjar.compatibility;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.ServerVersion;
import io.clusterjar.simulation.Run;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.client.SimulatedClient;
import io.clusterjar.simulation.plan.FaultMix;
import io.clusterjar.simulation.plan.FaultMix.Kind;
import io.clusterjar.simulation.plan.FaultPlan;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/**
 * The simulations behind {@code replay-lines.txt}. Do not change a scenario or the workload: the committed lines depend
 * on them. Add a scenario instead.
 */
enum ReplayScenario {
    CLUSTER(Simulation.of(EmbeddedCluster.builder().masters(3).replicas(1).nodeTimeout(Duration.ofSeconds(2)))),
    CLUSTER_WITH_AOF(Simulation.of(EmbeddedCluster.builder()
            .masters(3)
            .replicas(1)
            .nodeTimeout(Duration.ofSeconds(2))
            .config("appendonly", "yes"))),
    STANDALONE(Simulation.of(EmbeddedRedis.builder().replicas(2))),
    STANDALONE_WITH_PASSWORD(Simulation.of(EmbeddedRedis.builder().replicas(1).password("secret"))),
    SENTINEL(Simulation.of(EmbeddedSentinel.builder().replicas(2).sentinels(3).downAfter(Duration.ofSeconds(2)))),
    REDIS_7_4_CLUSTER(cluster(ServerVersion.REDIS_7_4)),
    REDIS_8_8_CLUSTER(cluster(ServerVersion.REDIS_8_8)),
    VALKEY_8_1_CLUSTER(cluster(ServerVersion.VALKEY_8_1)),
    VALKEY_9_1_CLUSTER(cluster(ServerVersion.VALKEY_9_1)),
    /** The kinds that the standard mix omits. */
    CLUSTER_WITH_OPTIONAL_FAULTS(
            cluster(ServerVersion.REDIS_7_2),
            FaultMix.of(Kind.REQUEST, Kind.SLICE, Kind.CLOSE_AFTER, Kind.DROP_IDLE, Kind.ADDRESS, Kind.LOADING));

    private static final String EXPLICIT_PLAN = "@1000+6000 cut node-1 rest; @9000+3000 crash node-2";

    @SuppressWarnings("ImmutableEnumChecker") // Simulation is immutable
    private final Simulation deployment;

    ReplayScenario(Simulation deployment) {
        this(deployment, FaultMix.standard());
    }

    ReplayScenario(Simulation deployment, FaultMix mix) {
        this.deployment = deployment.faults(mix.perMinute(20));
    }

    private static Simulation cluster(ServerVersion version) {
        return Simulation.of(EmbeddedCluster.builder()
                .version(version)
                .masters(3)
                .replicas(1)
                .nodeTimeout(Duration.ofSeconds(2)));
    }

    Simulation simulation() {
        return deployment
                .duration(Duration.ofSeconds(20))
                .workload(run -> send(run, run.client("writer"), run.random("writer")));
    }

    /** Prints the content of {@code replay-lines.txt}. Run it with the jar of a release on the class path. */
    public static void main(String[] args) {
        for (ReplayScenario scenario : values()) {
            Simulation simulation = scenario.simulation();
            System.out.println(scenario + " " + simulation.runSeed(1).replayLine());
            System.out.println(scenario + " " + simulation.runSeed(2).replayLine());
            System.out.println(scenario + " "
                    + simulation.runSeed(3, FaultPlan.parse(EXPLICIT_PLAN)).replayLine());
        }
    }

    private static void send(Run run, SimulatedClient client, RandomGenerator random) {
        if (run.isOver()) {
            return;
        }
        CompletableFuture<?> _ = client.executeAsync(command(random));
        run.schedule(Duration.ofMillis(1 + random.nextInt(200)), () -> send(run, client, random));
    }

    private static String[] command(RandomGenerator random) {
        String key = "k" + random.nextInt(20);
        String value = Long.toHexString(random.nextLong());
        return switch (random.nextInt(7)) {
            case 0 -> new String[] {"SET", key, value};
            case 1 -> new String[] {"SET", key, value, "PX", "3000"};
            case 2 -> new String[] {"SADD", "s" + key, value};
            case 3 -> new String[] {"SPOP", "s" + key};
            case 4 -> new String[] {"RPUSH", "l" + key, value};
            case 5 -> new String[] {"INCR", "n" + key};
            default -> new String[] {"GET", key};
        };
    }
}
