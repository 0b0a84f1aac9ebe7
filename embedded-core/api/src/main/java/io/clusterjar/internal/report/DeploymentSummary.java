package io.clusterjar.internal.report;

import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.DeploymentReport;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.findings.FindingText;
import io.clusterjar.internal.report.Section.Item;
import io.clusterjar.internal.timeline.FaultHistory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Builds the report sections that describe the state of a deployment. */
public final class DeploymentSummary {
    /** A race shows only in several consecutive calls. */
    private static final int CALLS_WEIGHT = 8;

    private static final int FAULT_CALLS_WEIGHT = 2;

    private static final int STEPS_WEIGHT = 4;

    private DeploymentSummary() {}

    /** Returns the seed and plan of the latest {@code chaos(..)} since the last reset, in at most one line. */
    public static List<String> notes(Deployment deployment) {
        return deployment.chaos().reportLines();
    }

    /** Returns the hints, the logs of dead servers and the clock offsets, if there are any, and the nodes. */
    public static List<Section> hintsAndNodes(Deployment deployment) {
        List<Section> sections = new ArrayList<>();
        List<String> hints = DeploymentReport.versionHints(deployment);
        if (!hints.isEmpty()) {
            sections.add(
                    Section.of("unsupported requests", ReportText.count(hints.size(), "unsupported request"), hints));
        }
        List<String> indexes = DeploymentReport.indexHints(deployment);
        if (!indexes.isEmpty()) {
            sections.add(Section.of("missing indexes", "missing indexes", indexes));
        }
        List<Item> logs = new ArrayList<>();
        DeploymentReport.exits(deployment)
                .forEach((name, exit) ->
                        logs.add(new Item((name + " " + exit).lines().toList(), 0)));
        if (!logs.isEmpty()) {
            sections.add(new Section("dead servers", ReportText.count(logs.size(), "dead server"), logs));
        }
        ClockOffsets.describe(deployment.launcher())
                .map(offsets -> ReportText.line("clock: " + offsets))
                .ifPresent(line -> sections.add(new Section(line, line, List.of())));
        sections.add(nodes(deployment));
        return sections;
    }

    private static Section nodes(Deployment deployment) {
        Set<String> faultWords = history(deployment).entries().stream()
                .flatMap(entry -> Arrays.stream(entry.fault().description().split("[^\\w-]+")))
                .collect(Collectors.toSet());
        Set<String> changed = deployment.launcher().recorder().nodesWithChangedRole();
        return deployment.launcher().query(() -> {
            Map<Server, String> lines = DeploymentReport.serverLines(deployment);
            List<Item> items = new ArrayList<>();
            lines.forEach((server, line) -> items.add(new Item(line, priority(server, changed, faultWords))));
            long running = lines.keySet().stream().filter(Server::isRunning).count();
            String total = ReportText.count(items.size(), "node");
            return deployment.launcher().isClosed()
                    ? new Section("nodes (closed; final state)", total + ", closed", items)
                    : new Section("nodes", total + ", " + running + " running", items);
        });
    }

    /**
     * Prefers the nodes whose line explains an outage, then those that are down, have changed their role or are named
     * by a fault, then the masters.
     */
    private static int priority(Server server, Set<String> changedRoles, Set<String> faultWords) {
        boolean isMaster = server.isRedisNode() && server.isMaster();
        boolean explainsOutage = server.isRedisNode()
                && (server.goodReplicas().areTooFew()
                        || server.deployment().topology().hasMissedFailover(server));
        return (explainsOutage ? 16 : 0)
                + (server.isRunning() ? 0 : 8)
                + (changedRoles.contains(server.name()) ? 4 : 0)
                + (faultWords.contains(server.name()) ? 2 : 0)
                + (isMaster ? 1 : 0);
    }

    /** Returns the faults and managed failovers since the last reset. Prefers the active ones, then the latest. */
    public static Section faults(Deployment deployment) {
        FaultHistory history = history(deployment);
        List<FaultHistory.Entry> entries = history.entries();
        if (entries.isEmpty()) {
            return new Section("faults: none", "no faults", List.of());
        }
        List<Item> items = new ArrayList<>();
        int active = 0;
        for (FaultHistory.Entry entry : entries) {
            boolean isActive = entry.endNs() < 0 && entry.fault().isActive();
            String end = isActive
                    ? ", active"
                    : entry.endNs() < 0 ? ", ended" : ", healed at " + FindingText.time(entry.endNs());
            String line = "at " + FindingText.time(entry.startNs())
                    + (entry.fault() instanceof FaultHistory.Failover ? "" : end) + ": "
                    + entry.fault().description();
            items.add(new Item(line, items.size() + (isActive ? entries.size() : 0)));
            active += isActive ? 1 : 0;
        }
        long total = entries.size() + history.evicted();
        return new Section(
                history.evicted() == 0 ? "faults" : "faults (the last " + entries.size() + " of " + total + ")",
                ReportText.count(total, "fault") + ", " + active + " active",
                items);
    }

    /**
     * Returns the steps of a simulation's fault plan. Prefers the last steps before the failure.
     *
     * @param begun the number of steps that began before the failure
     */
    public static Section plan(List<String> steps, int begun) {
        List<Item> items = new ArrayList<>();
        for (int i = 0; i < steps.size(); i++) {
            items.add(new Item("fault " + steps.get(i), i < begun ? i : -i - 1));
        }
        return new Section("fault plan", "fault plan of " + ReportText.count(steps.size(), "step"), items);
    }

    /** Returns the steps that have taken effect on an application. Later ones would displace its calls. */
    public static Section effectiveSteps(List<String> steps) {
        if (steps.isEmpty()) {
            return new Section("faults: none so far", "no faults", List.of());
        }
        return new Section(
                "faults that took effect",
                ReportText.count(steps.size(), "fault") + " took effect",
                plan(steps, steps.size()).items(),
                STEPS_WEIGHT);
    }

    /** Returns the calls around the faults of a simulated application, if it has had only a few. */
    public static Optional<Section> callsAroundFaults(Deployment deployment) {
        List<Item> items = DeploymentReport.callsAroundFaults(deployment);
        return items.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Section("calls around the faults", "calls around the faults", items, FAULT_CALLS_WEIGHT));
    }

    /** Returns the last calls of a simulated application, if it has made any. Prefers the latest. */
    public static Optional<Section> calls(Deployment deployment) {
        List<Item> items = new ArrayList<>();
        DeploymentReport.lastCalls(deployment).forEach(line -> items.add(new Item(line, items.size())));
        return items.isEmpty()
                ? Optional.empty()
                : Optional.of(new Section("last calls", "last calls", items, CALLS_WEIGHT));
    }

    private static FaultHistory history(Deployment deployment) {
        return deployment.launcher().recorder().faultHistory();
    }
}
