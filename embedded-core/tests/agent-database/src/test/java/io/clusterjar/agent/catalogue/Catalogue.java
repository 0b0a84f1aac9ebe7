package io.clusterjar.agent.catalogue;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.agent.ApplicationWorkload;
import io.clusterjar.simulation.PreparedRun;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.plan.FaultMix;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Runs the rows, which share class loaders. The main method needs the agent, and prints the detection rates as a
 * Markdown table. It reads these system properties:
 *
 * <ul>
 *   <li>{@code catalogue.rows}: a regular expression to find in the name or the kind of a {@link Bug}
 *   <li>{@code catalogue.mix}: the fault mix, {@code application} by default
 *   <li>{@code catalogue.seeds}: the number of seeds, by default 30 for a bug that needs a fault and 10 for the others
 *   <li>{@code catalogue.twins}: {@code true} runs the correct twins
 *   <li>{@code catalogue.faults}: {@code true} or {@code false} overrides whether the mix applies to a row
 * </ul>
 */
public final class Catalogue {
    private final ApplicationWorkload service =
            ApplicationWorkload.of(Service.class).instances(2).scenario(Traffic.class);

    /** A field, because a further service needs its own class loaders. */
    private final ApplicationWorkload withPartner = service.service("partner", ApplicationWorkload.of(Partner.class));

    /** What to run: a bug or its twin, with or without the mix. */
    record Trial(Bug bug, boolean twin, boolean faults) {
        static Trial wrong(Bug bug) {
            return new Trial(bug, false, bug.kind == Bug.Kind.FAULT);
        }

        static Trial correct(Bug bug) {
            return new Trial(bug, true, bug.kind == Bug.Kind.FAULT);
        }

        Trial withFaults(boolean enabled) {
            return new Trial(bug, twin, enabled);
        }
    }

    /** Runs a seed once, and fails it if the rule is broken. {@code runSeed} would repeat a failure in a new loader. */
    SeedResult playOnce(Trial trial, int seed) {
        ApplicationWorkload workload = workload(trial);
        try (PreparedRun run = simulation(trial, workload).prepare(seed)) {
            return run.play(workload);
        }
    }

    private ApplicationWorkload workload(Trial trial) {
        return (trial.bug().setup == Bug.Setup.HTTP ? withPartner : service)
                .property("bug", trial.bug().name())
                .property("twin", Boolean.toString(trial.twin()));
    }

    private static Simulation simulation(Trial trial, ApplicationWorkload workload) {
        Bug bug = trial.bug();
        Simulation deployment = bug.setup == Bug.Setup.SENTINEL
                ? Simulation.of(EmbeddedSentinel.builder().replicas(2))
                : Simulation.of(EmbeddedRedis.builder().replicas(bug.setup == Bug.Setup.REPLICA ? 1 : 0));
        Simulation simulation = deployment
                .workload(workload)
                .duration(Duration.ofSeconds(bug.kind.rounds))
                .convergence(Duration.ofMinutes(15));
        return trial.faults()
                ? simulation.faults(FaultMix.parse(System.getProperty("catalogue.mix", "application")))
                : simulation;
    }

    /**
     * Returns the seeds from 1 that break the rule. They only reach a probe, because a failing seed is run twice.
     *
     * @param maxFound ends the search after this many
     * @throws AssertionError if a run fails for another reason, or no request succeeds in any run
     */
    List<Integer> failingSeeds(Trial trial, int seeds, int maxFound) {
        Simulation simulation = simulation(trial, workload(trial).property("counting", "true"));
        List<Integer> found = new ArrayList<>();
        boolean served = false;
        for (int seed = 1; seed <= seeds && found.size() < maxFound; seed++) {
            SeedResult result = simulation.runSeed(seed);
            if (!result.passed()) {
                throw new AssertionError(trial + ": " + result.report());
            }
            served |= result.probes().contains(Traffic.SERVED);
            if (result.probes().contains(Traffic.RULE)) {
                found.add(seed);
            }
        }
        if (!served) {
            throw new AssertionError(trial + ": no request succeeded");
        }
        return found;
    }

    public static void main(String[] args) {
        Catalogue catalogue = new Catalogue();
        Pattern rows = Pattern.compile(System.getProperty("catalogue.rows", ""));
        System.out.println("| Bug | Needs | Failing seeds | First |");
        System.out.println("|---|---|---|---|");
        for (Bug bug : Bug.values()) {
            if (rows.matcher(bug + " " + bug.kind).find()) {
                catalogue.printRow(bug);
            }
        }
    }

    private void printRow(Bug bug) {
        Trial trial = Boolean.getBoolean("catalogue.twins") ? Trial.correct(bug) : Trial.wrong(bug);
        if (System.getProperty("catalogue.faults") != null) {
            trial = trial.withFaults(Boolean.getBoolean("catalogue.faults"));
        }
        int seeds = Integer.getInteger("catalogue.seeds", bug.kind.seeds);
        List<Integer> found = failingSeeds(trial, seeds, seeds);
        System.out.printf(
                "| %s | A %s | %d of %d | %s |%n",
                bug.description,
                bug.kind.name().toLowerCase(Locale.ROOT),
                found.size(),
                seeds,
                found.isEmpty() ? "-" : found.getFirst());
    }
}
