package io.clusterjar.cli.simulate;

import io.clusterjar.DeploymentSpec;
import io.clusterjar.check.Invariant;
import io.clusterjar.check.Invariants;
import io.clusterjar.cli.support.PlanFile;
import io.clusterjar.cli.support.Text;
import io.clusterjar.cli.support.UsageException;
import io.clusterjar.simulation.SanityCheck;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.plan.FaultMix;
import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.simulation.plan.FaultSource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that describe each run: its faults, workload and checks. */
final class ScenarioOptions {

    static final int MAX_CLIENTS = 100;
    private static final int DEFAULT_CLIENTS = 3;

    @Option(
            names = "--duration",
            paramLabel = "DURATION",
            description = "Virtual time during which faults occur (default: 1m).")
    private Duration duration = Duration.ofMinutes(1);

    @Option(
            names = "--faults",
            paramLabel = "TEXT",
            description = "A fault mix such as 'standard perMinute=12 crash=0', a plan such as "
                    + "'@1s+20s isolate node-1', or none (default: standard).")
    private @Nullable String faults;

    @Option(names = "--faults-file", paramLabel = "FILE", description = "Read the mix or plan from a file.")
    private @Nullable Path faultsFile;

    @Option(
            names = "--workload",
            paramLabel = "NAME",
            description = "One of ${COMPLETION-CANDIDATES} (default: writes).")
    private WorkloadKind workload = WorkloadKind.WRITES;

    @Option(
            names = "--clients",
            paramLabel = "N",
            description = "Clients of the set, register, counter and list workloads (default: 3).")
    private @Nullable Integer clients;

    @Option(
            names = "--invariants",
            paramLabel = "NAME",
            split = ",",
            description = "Protocol invariants by name, all or none (default: all).")
    private @Nullable List<String> invariantNames;

    @Option(
            names = "--check",
            paramLabel = "NAME",
            split = ",",
            description = "Checks of the workload's data: ${COMPLETION-CANDIDATES}.")
    private List<Check> checks = new ArrayList<>();

    @Option(
            names = "--waive",
            paramLabel = "NAME",
            split = ",",
            description = "Checks that the seeds have tested something to turn off: faults, steps, commands, history.")
    private List<SanityCheck> waived = new ArrayList<>();

    boolean needsRequestRecording() {
        return checks.contains(Check.NO_LOST_WRITES);
    }

    Simulation simulation(DeploymentSpec spec) {
        List<Invariant> invariants = new ArrayList<>(protocolInvariants(spec));
        checks.stream().distinct().forEach(check -> invariants.add(check.invariant(workload, spec)));
        return Simulation.of(spec)
                .duration(duration)
                .faults(faultSource())
                .workload(workload.workload())
                .load(clientCount(), 1)
                .invariants(invariants)
                .waive(waived.toArray(SanityCheck[]::new));
    }

    String describeChecks(DeploymentSpec spec) {
        return Text.count(protocolInvariants(spec).size(), "protocol invariant")
                + checks.stream().distinct().map(check -> ", " + check).collect(Collectors.joining());
    }

    String describeFaults() {
        String source = faultsFile != null ? faultsFile.toString() : faults == null ? "standard" : faults;
        return source + ", for " + TextReport.time(duration) + " of virtual time per seed";
    }

    String describeWorkload() {
        return workload + (workload.hasClients() ? ", " + Text.count(clientCount(), "client") : "");
    }

    private int clientCount() {
        if (clients == null) {
            return workload.hasClients() ? DEFAULT_CLIENTS : 1;
        }
        if (!workload.hasClients()) {
            throw new UsageException("--clients does not apply to --workload " + workload);
        }
        if (clients < 1 || clients > MAX_CLIENTS) {
            throw new UsageException("--clients=" + clients + " must be between 1 and " + MAX_CLIENTS);
        }
        return clients;
    }

    private List<Invariant> protocolInvariants(DeploymentSpec spec) {
        List<Invariant> available = new ArrayList<>(
                spec.isCluster()
                        ? Invariants.all()
                        : List.of(
                                Invariants.replicaIsAPrefix(),
                                Invariants.replicaExpiresNothing(),
                                Invariants.replicasAreFedFirst()));
        if (spec.sentinels() > 0) {
            available.addAll(Invariants.ofSentinels());
        }
        List<String> names = invariantNames;
        if (names == null || names.equals(List.of("all"))) {
            return available;
        }
        if (names.equals(List.of("none"))) {
            return List.of();
        }
        List<String> known = available.stream().map(Invariant::name).toList();
        for (String name : names) {
            if (!known.contains(name)) {
                throw new UsageException("--invariants=" + name + " is not an invariant of this deployment; use all, "
                        + "none, or some of " + String.join(", ", known));
            }
        }
        return available.stream()
                .filter(invariant -> names.contains(invariant.name()))
                .toList();
    }

    private FaultSource faultSource() {
        if (faultsFile != null) {
            if (faults != null) {
                throw new UsageException("--faults cannot be combined with --faults-file");
            }
            return FaultSource.parse(PlanFile.read("--faults-file", faultsFile));
        }
        if (faults == null) {
            return FaultMix.standard();
        }
        return faults.equals("none") ? FaultPlan.NONE : FaultSource.parse(faults);
    }
}
