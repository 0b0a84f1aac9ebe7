package io.clusterjar.agent.determinism;

import io.clusterjar.access.simulation.Reruns;
import io.clusterjar.agent.DeploymentType;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Seeds;
import io.clusterjar.simulation.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;

/**
 * Runs many seeds of one stack and writes {@code seed hash} lines, sorted by seed, so that {@code diff} can compare
 * orders, JVMs and JDKs. It prints the failed seeds, and the JVM's resources after every {@value #BATCH} seeds.
 *
 * <pre>
 * java -javaagent:clusterjar-agent.jar -cp TEST_CLASS_PATH io.clusterjar.agent.determinism.SeedSweep \
 *     lettuce 1..200 shuffled 2 lettuce.txt
 * </pre>
 *
 * <p>{@code -Dsweep.deployment=sentinel} or {@code standalone} replaces the cluster. {@code -Dsweep.traces=DIRECTORY}
 * writes the events of each seed to a file there, to find the first difference between two sweeps.
 */
public final class SeedSweep {

    private static final int BATCH = 50;
    private static final String USAGE =
            "Usage: SeedSweep jedis|lettuce|redisson|spring SEEDS ascending|descending|shuffled THREADS FILE";

    private SeedSweep() {}

    public static void main(String[] args) throws Exception {
        if (args.length != 5) {
            throw new IllegalArgumentException(USAGE);
        }
        DeploymentType type = DeploymentType.valueOf(
                System.getProperty("sweep.deployment", "cluster").toUpperCase(Locale.ROOT));
        Simulation simulation = Stack.valueOf(args[0].toUpperCase(Locale.ROOT)).simulation(type);
        List<Long> seeds = inOrder(Seeds.parse("SEEDS", args[1]).all(), args[2]);
        SortedMap<Long, String> lines = new TreeMap<>();
        int failed = 0;
        for (int first = 0; first < seeds.size(); first += BATCH) {
            List<Long> batch = seeds.subList(first, Math.min(first + BATCH, seeds.size()));
            long startNs = System.nanoTime();
            for (SeedResult result : run(batch, Integer.parseInt(args[3]), seed -> () -> play(simulation, seed))) {
                lines.put(result.seed(), line(result));
                if (!result.passed()) {
                    failed++;
                    System.out.println(result.report());
                }
            }
            long elapsedMs = (System.nanoTime() - startNs) / 1_000_000;
            Files.write(Path.of(args[4]), lines.values());
            System.out.printf(
                    "%d seeds, %d failed, %d ms per seed, %s%n",
                    lines.size(), failed, elapsedMs / batch.size(), Footprint.measure());
        }
        System.exit(failed == 0 ? 0 : 1);
    }

    static String line(SeedResult result) {
        return String.format("%d %016x", result.seed(), result.traceHash());
    }

    /** Starts the seeds in the given order, and returns their results in that order. */
    static List<SeedResult> run(List<Long> seeds, int threads, Function<Long, Callable<SeedResult>> player)
            throws InterruptedException, ExecutionException {
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        try {
            List<SeedResult> results = new ArrayList<>();
            for (Future<SeedResult> result :
                    pool.invokeAll(seeds.stream().map(player).toList())) {
                results.add(result.get());
            }
            return results;
        } finally {
            pool.shutdown();
        }
    }

    private static SeedResult play(Simulation simulation, long seed) throws IOException {
        String traces = System.getProperty("sweep.traces");
        if (traces == null) {
            return simulation.runSeed(seed);
        }
        List<String> events = new ArrayList<>();
        SeedResult result = Reruns.dump(simulation, seed, events::add);
        Files.write(Files.createDirectories(Path.of(traces)).resolve(seed + ".txt"), events);
        return result;
    }

    private static List<Long> inOrder(List<Long> given, String order) {
        List<Long> seeds = new ArrayList<>(given);
        switch (order) {
            case "ascending" -> seeds.sort(null);
            case "descending" -> seeds.sort(Collections.reverseOrder());
            case "shuffled" -> Collections.shuffle(seeds, new Random(1));
            default -> throw new IllegalArgumentException("Unknown order " + order + ". " + USAGE);
        }
        return seeds;
    }
}
