package io.clusterjar.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.RedisErrorException;
import io.clusterjar.RedisModule;
import io.clusterjar.check.Invariant;
import io.clusterjar.check.InvariantViolation;
import io.clusterjar.check.Invariants;
import io.clusterjar.check.Scene;
import io.clusterjar.simulation.Run;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.SimulationResult;
import io.clusterjar.simulation.client.SimulatedClient;
import io.clusterjar.simulation.plan.FaultMix;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that each node's indexes equal ones rebuilt from its keys, under the standard faults with frequent resharding.
 * The properties {@code search.seeds} and {@code search.firstSeed} select more seeds, and
 * {@code search.rdbPreamble=no} rewrites the AOF as commands.
 */
class IndexSimulationTest {
    private static final String INVARIANT = "indexEqualsRebuilt";
    private static final String INDEXED_ON_MASTER = "documents on a master";
    private static final String INDEXED_ON_REPLICA = "documents on a replica";
    private static final String QUERIED = "query with results";
    private static final int MOVE_WEIGHT = 10;
    private static final int TAGS = 12;
    private static final int KEYS_PER_TAG = 3;
    private static final Duration WRITE_INTERVAL = Duration.ofMillis(60);
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);
    private static final List<String> WORDS = List.of("tide", "tides", "harbour", "sailing", "the", "anchor");
    private static final List<String> DEFINITIONS = List.of(
            "FT._CREATEIFNX hashes SCHEMA t TEXT SORTABLE g TAG n NUMERIC p GEO"
                    + " v VECTOR FLAT 6 TYPE FLOAT32 DIM 1 DISTANCE_METRIC L2",
            "FT._CREATEIFNX documents ON JSON SCHEMA $.t AS t TEXT $.g[*] AS g TAG $.n AS n NUMERIC");

    private static Simulation simulation(String rdbPreamble) {
        List<Invariant> invariants = new ArrayList<>(Invariants.all());
        invariants.add(new IndexesAtTheEnd());
        return Simulation.of(EmbeddedCluster.builder()
                        .modules(RedisModule.JSON, RedisModule.SEARCH)
                        .masters(3)
                        .replicas(1)
                        .config("appendonly", "yes")
                        .config("auto-aof-rewrite-min-size", "8kb")
                        .config("replica-ignore-disk-write-errors", "yes")
                        .config("aof-use-rdb-preamble", rdbPreamble))
                .faults(FaultMix.standard().weight(FaultMix.Kind.MOVE, MOVE_WEIGHT))
                .duration(Duration.ofMinutes(1))
                .invariants(invariants)
                .workload(IndexSimulationTest::start);
    }

    @Test
    @Tag("slow")
    void shouldKeepIndexesEqualToRebuiltOnes() {
        long first = Long.getLong("search.firstSeed", 1);
        SimulationResult result = simulation(System.getProperty("search.rdbPreamble", "yes"))
                .seedRange(first, first + Long.getLong("search.seeds", 4) - 1)
                .run();

        result.assertPassed();
        assertThat(result.coverage()).containsKeys(INDEXED_ON_MASTER, INDEXED_ON_REPLICA, QUERIED);
    }

    @Test
    @Tag("slow")
    void shouldRepeatRunFromReplayLine() {
        SeedResult original = simulation("no").runSeed(0);
        SeedResult replayed = simulation("no").replay(original.replayLine());

        assertThat(original.violation()).isEmpty();
        assertThat(replayed.remark()).isEmpty();
        assertThat(replayed.traceHash()).isEqualTo(original.traceHash());
    }

    private static void start(Run run) {
        RandomGenerator random = run.random("writes");
        SimulatedClient client = run.client("writer");
        repeat(run, CHECK_INTERVAL, () -> {
            define(run, client);
            for (ClusterNode node : run.deployment().nodes()) {
                if (compare(node)) {
                    run.reached(node.isMaster() ? INDEXED_ON_MASTER : INDEXED_ON_REPLICA);
                }
            }
            var _ = run.client("reader")
                    .executeAsync("FT.SEARCH", "hashes", "tide", "NOCONTENT")
                    .thenAccept(reply -> {
                        if (reply instanceof List<?> results && results.size() > 1) {
                            run.reached(QUERIED);
                        }
                    });
        });
        // Faults and keys of another type make many writes fail, which does not matter to the invariant.
        repeat(run, WRITE_INTERVAL, () -> {
            var _ = client.executeAsync(write(random).split(" ", -1));
        });
    }

    private static void repeat(Run run, Duration interval, Runnable task) {
        run.schedule(interval, () -> {
            if (!run.isOver()) {
                task.run();
                repeat(run, interval, task);
            }
        });
    }

    /** Creates the indexes on each master, because one that lost its disk has also lost their definitions. */
    private static void define(Run run, SimulatedClient client) {
        for (ClusterNode master : run.deployment().masters()) {
            for (String definition : DEFINITIONS) {
                var _ = client.executeAsync(master, definition.split(" ", -1));
            }
        }
    }

    private static String write(RandomGenerator random) {
        String tag = "{" + random.nextInt(TAGS) + "}";
        String key = tag + random.nextInt(KEYS_PER_TAG);
        String other = tag + random.nextInt(KEYS_PER_TAG);
        String word = WORDS.get(random.nextInt(WORDS.size()));
        int number = random.nextInt(80);
        return switch (random.nextInt(14)) {
            case 0, 1, 2 ->
                "HSET %s t %s-%s g %s,x n %d p %d,%d v ab%02d"
                        .formatted(key, word, WORDS.get(number % WORDS.size()), word, number, number, number, number);
            case 3 -> "HSET " + key + " n " + (number < 20 ? word : number);
            case 4 -> "HDEL " + key + " t g";
            case 5, 6 -> "JSON.SET %s $ {\"t\":\"%s\",\"g\":[\"%s\"],\"n\":%d}".formatted(key, word, word, number);
            case 7 -> "JSON.ARRAPPEND " + key + " $.g \"" + word + "\"";
            case 8 -> "JSON.NUMINCRBY " + key + " $.n 1";
            case 9 -> "PEXPIRE " + key + " " + 100 * number;
            case 10 -> "RENAME " + key + " " + other;
            case 11 -> "COPY " + key + " " + other + " REPLACE";
            default -> "DEL " + key;
        };
    }

    /** Compares the indexes of a node that can answer, and returns true if they hold documents. */
    private static boolean compare(ClusterNode node) {
        boolean hasDocuments = false;
        for (Object index : indexesOf(node)) {
            List<?> kept = lines(node, "_FT.DEBUG", "DUMP", index.toString());
            List<?> rebuilt = lines(node, "_FT.DEBUG", "DUMP_REBUILT", index.toString());
            if (!kept.equals(rebuilt)) {
                throw new InvariantViolation(
                        INVARIANT,
                        node.name() + ": only " + index + " has " + without(kept, rebuilt)
                                + ", and only its rebuilt copy has " + without(rebuilt, kept));
            }
            hasDocuments |= kept.toString().contains("{");
        }
        return hasDocuments;
    }

    private static List<?> without(List<?> lines, List<?> others) {
        return lines.stream().filter(line -> !others.contains(line)).toList();
    }

    private static List<?> indexesOf(ClusterNode node) {
        try {
            return node.isRunning() ? lines(node, "FT._LIST") : List.of();
        } catch (RedisErrorException e) {
            if (String.valueOf(e.getMessage()).contains("LOADING")) {
                return List.of();
            }
            throw e;
        }
    }

    private static List<?> lines(ClusterNode node, String... command) {
        return (List<?>) Objects.requireNonNull(node.execute(command));
    }

    /** Also requires that each replica has the indexes of its master. */
    private static final class IndexesAtTheEnd implements Invariant {
        @Override
        public String name() {
            return INVARIANT;
        }

        @Override
        public Watch begin(Scene scene) {
            return new Watch() {
                @Override
                public void atEnd() {
                    for (ClusterNode node : scene.deployment().nodes()) {
                        compare(node);
                        List<?> expected = indexesOf(node.master().orElse(node));
                        if (!indexesOf(node).equals(expected)) {
                            throw new InvariantViolation(
                                    INVARIANT, node.name() + " has " + indexesOf(node) + ", its master " + expected);
                        }
                    }
                }
            };
        }
    }
}
