package io.clusterjar.internal.deployment;

import io.clusterjar.ActiveFault;
import io.clusterjar.engine.core.GoodReplicas;
import io.clusterjar.engine.node.NodeStatus;
import io.clusterjar.engine.node.ProcessExit;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.internal.fault.FaultRegistry;
import io.clusterjar.internal.fault.spec.Target;
import io.clusterjar.internal.report.ClockOffsets;
import io.clusterjar.internal.report.Section.Item;
import io.clusterjar.internal.simulation.app.AppCalls;
import io.clusterjar.internal.simulation.app.AppInstance;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats the state of a deployment and its faults, for failure messages. */
public final class DeploymentReport {

    private static final int MAX_HINTS = 10;

    private DeploymentReport() {}

    /** Returns the report, with the last requests if there is a journal. */
    public static String of(Deployment deployment, @Nullable List<String> lastRequests) {
        StringBuilder out = new StringBuilder(1024);
        if (deployment.launcher().isClosed()) {
            out.append("closed; final state:\n");
        }
        List<String> hints = versionHints(deployment);
        if (!hints.isEmpty()) {
            appendSection(out, "unsupported requests", abridge(hints));
        }
        List<String> indexes = indexHints(deployment);
        if (!indexes.isEmpty()) {
            appendSection(out, "missing indexes", indexes);
        }
        exits(deployment)
                .forEach((name, exit) ->
                        out.append(name).append(' ').append(exit).append('\n'));
        out.append("nodes:\n");
        StringBuilder sentinels = new StringBuilder();
        deployment
                .queryEvenIfClosed(() -> serverLines(deployment))
                .forEach((server, line) -> (server.isSentinel() ? sentinels : out)
                        .append(server.isProxy() ? line : "  " + line)
                        .append('\n'));
        out.append(sentinels.isEmpty() ? "" : "sentinels:\n").append(sentinels);
        if (!deployment.allInstances().isEmpty()) {
            appendSection(
                    out,
                    "instances",
                    deployment.allInstances().stream()
                            .map(AppInstance::describe)
                            .toList());
            AppCalls calls = deployment.instances().calls();
            appendSection(
                    out,
                    "interrupted calls",
                    calls.hits().values().stream()
                            .map(hit -> hit.call().describe())
                            .toList());
            List<String> around = calls.describeAroundFaults();
            if (!around.isEmpty()) {
                appendSection(out, "calls around the faults", around);
            }
            appendSection(out, "last calls", calls.describeRecent());
        }
        out.append("time: ").append(deployment.clock().now());
        ClockOffsets.describe(deployment.launcher()).ifPresent(offsets -> out.append(" (" + offsets + ")"));
        out.append('\n');
        appendSection(out, "active faults", faults(deployment));
        appendSection(out, "last events", deployment.launcher().recorder().lines());
        if (lastRequests != null) {
            appendSection(out, "last requests", lastRequests);
        }
        return out.toString();
    }

    /** Describes the last calls of a simulated application, if there is one. */
    public static List<String> lastCalls(Deployment deployment) {
        return deployment.allInstances().isEmpty()
                ? List.of()
                : deployment.instances().calls().describeRecent();
    }

    /** Returns the calls of a simulated application around its faults. Prefers those nearest to one. */
    public static List<Item> callsAroundFaults(Deployment deployment) {
        return deployment.allInstances().isEmpty()
                ? List.of()
                : deployment.instances().calls().rankAroundFaults().stream()
                        .map(line -> new Item(line.text(), -line.distance()))
                        .toList();
    }

    /** Returns a line for each node, sentinel and proxy, in start order. Must be called in a query. */
    public static Map<Server, String> serverLines(Deployment deployment) {
        Map<Server, String> lines = new LinkedHashMap<>();
        for (Server server : deployment.servers()) {
            StringBuilder line =
                    new StringBuilder(server.isProxy() ? "proxy " + server : server.name() + " " + server.address());
            line.append(' ').append(server.stateText());
            Throwable failure = server.managedNode().failure();
            if (failure != null) {
                String cause = failure instanceof UncheckedIOException ? failure.getMessage() : failure.toString();
                line.append(" (").append(cause).append(')');
            }
            if (server.isRedisNode()) {
                append(line, server);
            } else if (server.isSentinel()) {
                appendSentinel(line, server);
            }
            lines.put(server, line.toString());
        }
        return lines;
    }

    /** Returns the server processes that have ended by themselves, by node name. */
    public static Map<String, ProcessExit> exits(Deployment deployment) {
        return deployment.launcher().query(() -> {
            Map<String, ProcessExit> exits = new LinkedHashMap<>();
            for (Server node : deployment.nodes()) {
                ProcessExit exit = node.managedNode().exit();
                if (exit != null) {
                    exits.put(node.name(), exit);
                }
            }
            return exits;
        });
    }

    /** Explains the failed requests that need another server version or a module. */
    public static List<String> versionHints(Deployment deployment) {
        List<Map<ServerProfile, List<List<String>>>> failed = deployment
                .launcher()
                .query(() -> deployment.nodes().stream()
                        .map(node -> node.managedNode().failedRequests().all())
                        .toList());
        VersionHints hints = new VersionHints(new LoadedModules(deployment));
        return failed.stream()
                .flatMap(byProfile -> byProfile.entrySet().stream())
                .flatMap(entry ->
                        entry.getValue().stream().flatMap(request -> hints.explain(entry.getKey(), request).stream()))
                .distinct()
                .toList();
    }

    /** Explains the failed requests whose Search index is missing on some or all masters. */
    public static List<String> indexHints(Deployment deployment) {
        return abridge(deployment.launcher().query(() -> IndexHints.of(deployment)));
    }

    private static List<String> abridge(List<String> all) {
        List<String> shown = new ArrayList<>(all.subList(0, Math.min(all.size(), MAX_HINTS)));
        if (all.size() > MAX_HINTS) {
            shown.add("and " + (all.size() - MAX_HINTS) + " more");
        }
        return shown;
    }

    /** Describes the active faults, and the nodes that are not running for another reason. */
    public static List<String> faults(Deployment deployment) {
        FaultRegistry registry = deployment.faultRegistry();
        List<String> all = new ArrayList<>();
        deployment.launcher().ifOpen(() -> {
            all.addAll(registry.describeNetwork());
            registry.active().stream()
                    .filter(entry -> !entry.target().isNetwork() && entry.target() != Target.MIGRATION)
                    .forEach(entry -> all.add(entry.fault().description()));
            for (Server node : deployment.servers()) {
                if (!node.isRunning()
                        && registry.find(ActiveFault.Kind.PAUSE, node) == null
                        && registry.find(ActiveFault.Kind.CRASH, node) == null) {
                    all.add(node.name() + " is " + node.stateText());
                }
            }
            registry.activeOn(Target.MIGRATION).forEach(fault -> all.add(fault.description()));
        });
        return all;
    }

    private static void append(StringBuilder out, Server node) {
        NodeStatus status = node.managedNode().status();

        out.append(
                status.master()
                        ? " master"
                        : " replica of " + node.master().map(Server::name).orElse("?"));
        if (!status.master()) {
            out.append(status.linkUp() ? " (link up)" : " (link down)");
        }
        boolean inCluster = node.deployment().topology().isCluster();
        if (inCluster
                && node.isRunning()
                && node.master().filter(master -> !master.isMaster()).isPresent()) {
            out.append(" (a replica of a replica cannot be elected; send it CLUSTER REPLICATE)");
        }
        if (node.deployment().topology().hasMissedFailover(node)) {
            out.append(" (wrong master, as after a missed failover: a sentinel corrects it only after")
                    .append(" failover-timeout, which await().fastForward() skips)");
        }
        GoodReplicas replicas = node.goodReplicas();
        if (replicas.areTooFew()) {
            out.append(" (NOREPLICAS: good replicas " + replicas.good() + ", required " + replicas.required() + ")");
        }
        if (inCluster) {
            out.append(" epoch ").append(status.configEpoch()).append('/').append(status.currentEpoch());
        }
        out.append(" offset ").append(status.offset());
        out.append(" keys ").append(status.keys());
        if (inCluster) {
            out.append(status.clusterOk() ? " state ok" : " state fail");
        }
        ServerProfile profile = node.managedNode().profile();
        if (profile != ServerProfile.REDIS_7_2) {
            out.append(" version ").append(profile.id());
        }
        if (!status.slots().isEmpty()) {
            out.append(" slots ").append(String.join(",", status.slots()));
        }
        if (!status.suspected().isEmpty()) {
            out.append(" suspects ").append(names(node, status.suspected()));
        }
        if (!status.failed().isEmpty()) {
            out.append(" failed ").append(names(node, status.failed()));
        }
    }

    private static void appendSentinel(StringBuilder out, Server server) {
        SentinelView sentinel = server.sentinel();
        out.append(sentinel.isTilted() ? " tilted" : "");
        out.append(" epoch ").append(sentinel.currentEpoch());
        for (String master : server.deployment().topology().masterNames()) {
            out.append(' ').append(master).append('=');
            out.append(sentinel.masterNamed(master).map(Server::name).orElse("?"));
            out.append('/').append(sentinel.configEpochOf(master));
            out.append(sentinel.seesDown(master) ? " (down)" : "");
            out.append(sentinel.isFailingOver(master) ? " (failing over)" : "");
        }
    }

    /** Returns the names of the nodes at these addresses, or the address of a node outside the deployment. */
    private static String names(Server observer, Collection<Address> addresses) {
        return addresses.stream()
                .map(address -> observer.deployment()
                        .serverRegistry()
                        .nodeAt(address)
                        .map(Server::name)
                        .orElseGet(address::toString))
                .collect(Collectors.joining(","));
    }

    private static void appendSection(StringBuilder out, String title, List<String> lines) {
        out.append(title).append(lines.isEmpty() ? ": none\n" : ":\n");
        for (String line : lines) {
            out.append("  ").append(line).append('\n');
        }
    }
}
