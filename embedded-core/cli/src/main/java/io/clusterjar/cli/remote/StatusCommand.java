package io.clusterjar.cli.remote;

import io.clusterjar.cli.api.ApiClient;
import io.clusterjar.cli.api.Json;
import io.clusterjar.cli.support.Table;
import io.clusterjar.cli.support.Text;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The {@code status} command: a table of the nodes, followed by the stable endpoints and the active faults. */
@Command(
        name = "status",
        description = {"Show the nodes with their roles, slots and keys, and the active faults."},
        footer = {"", "Examples:", "  clusterjar status", "  clusterjar status --json"})
final class StatusCommand extends JsonCommand {
    private static final String UNKNOWN = "-";
    private static final int MAX_LISTED_RANGES = 4;
    private static final int MAX_LISTED_PEERS = 2;

    @Override
    JsonNode request(ApiClient api) {
        JsonNode topology = api.get("/v1/topology");
        if (topology instanceof ObjectNode fields) {
            fields.set("faults", api.get("/v1/faults").path("faults"));
        }
        return topology;
    }

    @Override
    void print(JsonNode topology, PrintStream out) {
        boolean cluster = topology.path("kind").asString("").equals("cluster");
        out.println(Text.line(topology.path("version").asString("") + " "
                + topology.path("kind").asString("") + ": "
                + (cluster ? (topology.path("clusterOk").asBoolean(false) ? "ok, " : "not ok, ") : "")
                + (topology.path("converged").asBoolean(false) ? "converged, " : "not converged, ")
                + TimeCommands.describe(topology.path("clock"))));
        out.println();
        Table table = new Table().row(header(cluster));
        topology.path("nodes").forEach(node -> table.row(row(node, cluster)));
        table.print(out);
        if (cluster) {
            splitBrains(topology.path("nodes")).forEach(line -> out.println(Text.line(line)));
        }
        if (!topology.path("stableEndpoints").isEmpty()) {
            out.println();
            printEndpoints(topology.path("stableEndpoints"), out);
        }
        if (!topology.path("faults").isEmpty()) {
            out.println();
            FaultCommands.printFaults(topology.path("faults"), out);
        }
    }

    private static void printEndpoints(JsonNode endpoints, PrintStream out) {
        Table table = new Table().row("ENDPOINT", "ADDRESS", "NODES");
        for (JsonNode endpoint : endpoints) {
            table.row(
                    endpoint.path("name").asString(""),
                    endpoint.path("address").asString(""),
                    String.join(",", Json.strings(endpoint.path("nodes"))));
        }
        table.print(out);
    }

    /** Returns a line for each pair of masters that claim the same slots. */
    private static List<String> splitBrains(JsonNode nodes) {
        Map<String, BitSet> claims = new LinkedHashMap<>();
        List<String> lines = new ArrayList<>();
        for (JsonNode node : nodes) {
            if (!node.path("role").asString("").equals("master")) {
                continue;
            }
            String name = node.path("name").asString("");
            BitSet slots = new BitSet();
            node.path("slots")
                    .forEach(range ->
                            slots.set(range.path(0).asInt(0), range.path(1).asInt(0) + 1));
            claims.forEach((other, claimed) -> {
                if (claimed.intersects(slots)) {
                    long shared = slots.stream().filter(claimed::get).count();
                    lines.add("Split brain: " + other + " and " + name + " both claim " + Text.count(shared, "slot"));
                }
            });
            claims.put(name, slots);
        }
        return lines;
    }

    private static String[] header(boolean cluster) {
        List<String> cells = new ArrayList<>(List.of("NODE", "ADDRESS", "STATE", "ROLE", "KEYS", "LAG"));
        if (cluster) {
            cells.addAll(List.of("EPOCH", "SLOTS"));
        }
        cells.add("NOTES");
        return cells.toArray(String[]::new);
    }

    private static String[] row(JsonNode node, boolean cluster) {
        List<String> cells = new ArrayList<>(List.of(
                node.path("name").asString(""),
                node.path("address").asString(""),
                node.path("state").asString(""),
                role(node),
                node.path("keys").asString(UNKNOWN),
                isReplica(node) && node.hasNonNull("lagBytes")
                        ? node.path("lagBytes").asString("") + " B"
                        : UNKNOWN));
        if (cluster) {
            cells.addAll(List.of(node.path("epoch").asString(UNKNOWN), slots(node.path("slots"))));
        }
        cells.add(notes(node, cluster));
        return cells.toArray(String[]::new);
    }

    private static boolean isReplica(JsonNode node) {
        return node.path("role").asString("").equals("replica");
    }

    private static String role(JsonNode node) {
        if (!node.path("type").asString("").equals("redis")) {
            return node.path("type").asString("");
        }
        return isReplica(node) && node.hasNonNull("master")
                ? "replica of " + node.path("master").asString("")
                : node.path("role").asString(UNKNOWN);
    }

    private static String slots(JsonNode ranges) {
        List<String> texts = new ArrayList<>();
        int count = 0;
        for (JsonNode range : ranges) {
            int first = range.path(0).asInt(0);
            int last = range.path(1).asInt(0);
            count += last - first + 1;
            texts.add(first == last ? Integer.toString(first) : first + "-" + last);
        }
        if (texts.size() > MAX_LISTED_RANGES) {
            return count + " in " + texts.size() + " ranges";
        }
        return texts.isEmpty() ? UNKNOWN : String.join(",", texts);
    }

    private static String notes(JsonNode node, boolean cluster) {
        List<String> notes = new ArrayList<>();
        if (cluster && !node.path("clusterOk").asBoolean(true)) {
            notes.add("cluster_state:fail");
        }
        if (isReplica(node) && !node.path("linkUp").asBoolean(true)) {
            notes.add("link down");
        }
        if (!node.path("migrating").isEmpty()) {
            notes.add("migrating " + Text.count(node.path("migrating").size(), "slot"));
        }
        List<String> failed = Json.strings(node.path("seesFailed"));
        List<String> suspected = new ArrayList<>(Json.strings(node.path("suspects")));
        suspected.removeAll(failed);
        addPeers(notes, "suspects %s", suspected);
        addPeers(notes, cluster ? "marks %s as FAIL" : "marks %s as ODOWN", failed);
        return String.join("; ", notes);
    }

    private static void addPeers(List<String> notes, String template, List<String> peers) {
        if (!peers.isEmpty()) {
            notes.add(template.replace(
                    "%s",
                    peers.size() > MAX_LISTED_PEERS ? Text.count(peers.size(), "node") : String.join(",", peers)));
        }
    }
}
