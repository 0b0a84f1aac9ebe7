package io.clusterjar.engine.cluster;

import io.clusterjar.NodeEngine;
import io.clusterjar.ServerVersion;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/** A scenario of link faults, with the observations that one version must produce. */
record LinkFaultScenario(Layout layout, String name, List<Step> steps) {
    /** A state has settled when it lasts this long, which outlasts the limit on repeated votes. */
    private static final long STABLE_MS = 2 * ScenarioNodes.NODE_TIMEOUT_MS + 200;

    private static final long POLL_MS = 500;
    private static final long TIMEOUT_MS = 20_000;

    /** A kind of deployment, and the file of its scenarios. */
    enum Layout {
        CLUSTER("link-faults.txt"),
        REPLICATION("link-faults-replication.txt"),
        SENTINEL("link-faults-sentinel.txt");

        private final String file;

        Layout(String file) {
            this.file = file;
        }

        LinkFaultDeployment embedded(ServerVersion version, long seed) {
            return switch (this) {
                case CLUSTER -> LinkFaultCluster.embedded(version, seed);
                case REPLICATION -> LinkFaultReplication.embedded(version, seed);
                case SENTINEL -> LinkFaultSentinels.embedded(version, seed);
            };
        }

        /** Starts the executable that the property {@value NodeEngine#BINARY_PROPERTY} names. */
        LinkFaultDeployment real(ServerVersion version) {
            return switch (this) {
                case CLUSTER -> LinkFaultCluster.real(version);
                case REPLICATION -> LinkFaultReplication.real(version);
                case SENTINEL -> LinkFaultSentinels.real(version);
            };
        }
    }

    record Step(String actions, List<String> expected) {
        boolean matches(List<String> observed) {
            String pattern = Pattern.quote(String.join("\n", expected)).replace("~", "\\E[?!]\\Q");
            return String.join("\n", observed).matches(pattern);
        }
    }

    static List<LinkFaultScenario> of(ServerVersion version) throws IOException {
        List<LinkFaultScenario> scenarios = new ArrayList<>();
        for (Layout layout : Layout.values()) {
            scenarios.addAll(of(layout, version));
        }
        return scenarios;
    }

    private static List<LinkFaultScenario> of(Layout layout, ServerVersion version) throws IOException {
        List<LinkFaultScenario> scenarios = new ArrayList<>();
        List<Step> steps = new ArrayList<>();
        for (String line : lines(layout)) {
            if (line.startsWith("== ")) {
                steps = new ArrayList<>();
                scenarios.add(new LinkFaultScenario(layout, line.substring(3), steps));
            } else if (line.startsWith("> ")) {
                steps.add(new Step(line.substring(2), new ArrayList<>()));
            } else if (!line.startsWith("[") || version.name().startsWith(line.substring(1, line.indexOf(']')))) {
                steps.get(steps.size() - 1).expected.add(line.replaceFirst("^\\[\\w+] ", ""));
            }
        }
        return scenarios;
    }

    private static List<String> lines(Layout layout) throws IOException {
        try (InputStream file = Objects.requireNonNull(LinkFaultScenario.class.getResourceAsStream(layout.file))) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .toList();
        }
    }

    /** Runs the steps, and describes the first one that fails or does not settle as expected. */
    Optional<String> findDifference(LinkFaultDeployment deployment) {
        for (Step step : steps) {
            List<String> observed;
            try {
                observed = settle(deployment, step);
            } catch (IllegalStateException e) { // includes a request that a sentinel has disconnected
                observed = List.of(e.toString());
            }
            if (!step.matches(observed)) {
                return Optional.of("%s, after \"%s\"\nExpected:\n  %s\nObserved:\n  %s"
                        .formatted(
                                name, step.actions, String.join("\n  ", step.expected), String.join("\n  ", observed)));
            }
        }
        return Optional.empty();
    }

    /** Executes a step. Returns the expected observation once it is stable, or the last other one after a timeout. */
    private static List<String> settle(LinkFaultDeployment deployment, Step step) {
        List<String> watched = deployment.execute(step.actions);
        List<String> observed = List.of();
        for (long ms = 0; ms < TIMEOUT_MS && !step.matches(observed); ms += POLL_MS) {
            observed = observeAfter(POLL_MS, deployment, watched);
            if (step.matches(observed)) {
                observed = observeAfter(STABLE_MS, deployment, watched);
            }
        }
        return observed;
    }

    private static List<String> observeAfter(long durationMs, LinkFaultDeployment deployment, List<String> watched) {
        deployment.elapse(durationMs);
        List<String> lines = new ArrayList<>(watched);
        lines.addAll(deployment.observe());
        return lines;
    }
}
