package io.clusterjar.cli.remote;

import io.clusterjar.cli.api.ApiClient;
import io.clusterjar.cli.api.Json;
import io.clusterjar.cli.support.CommandException;
import io.clusterjar.cli.support.Table;
import io.clusterjar.cli.support.Text;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The commands that inject and remove faults. */
@SuppressWarnings("UnusedVariable") // body() reads the annotated fields
final class FaultCommands {
    private FaultCommands() {}

    private static final String FAULTS = "/v1/faults";
    private static final String MODES =
            "blackhole: drop packets (default); hold: buffer them; reset: reset connections.";

    /** A short form of {@code inject} for one kind of fault, which has the name of the command. */
    abstract static class ShortForm extends JsonCommand {
        @Override
        JsonNode request(ApiClient api) {
            ObjectNode body =
                    body().put("kind", getClass().getAnnotation(Command.class).name());
            for (String group : List.of("a", "b")) {
                if (body.has(group)) {
                    JsonNode words = body.get(group);
                    String names = words.isArray() ? String.join(",", Json.strings(words)) : words.asString("");
                    // Empty names are kept, so that a typo cannot widen a fault to all links.
                    body.set(group, Json.array(List.of(names.split(",", -1))));
                }
            }
            return api.post(FAULTS, body);
        }
    }

    /** The options that restrict a network fault to some of the traffic. */
    abstract static class NetworkShortForm extends ShortForm {
        @Option(names = "--one-way", order = 10, description = "Affect only the traffic that the first endpoints send.")
        private boolean oneWay;

        @Option(
                names = "--planes",
                paramLabel = "PLANE",
                split = ",",
                order = 11,
                description = "Affect only this traffic: client, bus or replication (default: all).")
        private List<String> planes = new ArrayList<>();
    }

    @Command(
            name = "partition",
            description = {
                "Cut the links between two groups of nodes and clients.",
                "Endpoints in neither group still reach both."
            },
            footer = {
                "",
                "Examples:",
                "  clusterjar partition \"node-1,node-4\" \"node-2,node-3,node-5,node-6\"",
                "  clusterjar partition node-1 node-4 --planes replication"
            })
    static final class Partition extends NetworkShortForm {
        @Parameters(index = "0", paramLabel = "A,B", description = "The nodes and clients on one side.")
        private String a = "";

        @Parameters(index = "1", paramLabel = "C,D", description = "The nodes and clients on the other side.")
        private String b = "";

        @Option(names = "--mode", paramLabel = "MODE", description = MODES)
        private @Nullable String mode;
    }

    @Command(
            name = "isolate",
            description = {"Cut off nodes and clients from all others.", "They still reach each other."},
            footer = {"", "Examples:", "  clusterjar isolate node-1", "  clusterjar isolate node-1 shop"})
    static final class Isolate extends NetworkShortForm {
        @Parameters(arity = "1..*", paramLabel = "ENDPOINT", description = "A node or client.")
        private List<String> a = new ArrayList<>();

        @Option(names = "--mode", paramLabel = "MODE", description = MODES)
        private @Nullable String mode;
    }

    @Command(
            name = "latency",
            description = {"Delay the traffic of nodes and clients."},
            footer = {
                "",
                "Examples:",
                "  clusterjar latency 200ms node-1",
                "  clusterjar latency 50ms node-1 node-4 --jitter 10ms"
            })
    static final class Latency extends NetworkShortForm {
        @Parameters(index = "0", paramLabel = "DURATION", description = "The delay in each direction.")
        private String latency = "";

        @Parameters(index = "1", paramLabel = "A,B", description = "The nodes and clients whose links are slow.")
        private String a = "";

        @Parameters(
                index = "2",
                arity = "0..1",
                paramLabel = "C,D",
                description = "The other ends of those links (default: all).")
        private @Nullable String b;

        @Option(names = "--jitter", paramLabel = "DURATION", description = "Vary the delay by up to this much.")
        private @Nullable String jitter;
    }

    @Command(
            name = "crash",
            description = {"Crash a node, like kill -9.", "'restart' or 'heal' starts it again."},
            footer = {"", "Examples:", "  clusterjar crash node-1", "  clusterjar crash node-1 --power-loss"})
    static final class Crash extends ShortForm {
        @Parameters(index = "0", paramLabel = "NODE", description = "The name, ID or address of a node.")
        private String node = "";

        @Option(
                names = "--power-loss",
                description = "Simulate a power loss: data that was not synced is lost, and peers get no reset.")
        private boolean powerLoss;
    }

    @Command(
            name = "pause",
            description = {"Pause a node, like kill -STOP.", "'resume' or 'heal' continues it."},
            footer = {"", "Examples:", "  clusterjar pause node-1", "  clusterjar pause node-1 --for 20s"})
    static final class Pause extends ShortForm {
        @Parameters(index = "0", paramLabel = "NODE", description = "The name, ID or address of a node.")
        private String node = "";

        @Option(names = "--for", paramLabel = "DURATION", description = "Resume after this much cluster time.")
        private @Nullable String duration;
    }

    @Command(
            name = "heal",
            description = {
                "Remove one fault, the faults of a node or client, or all faults.",
                "Crashed nodes restart, and paused nodes resume."
            },
            footer = {"", "Examples:", "  clusterjar heal", "  clusterjar heal 3", "  clusterjar heal node-1"})
    static final class Heal extends JsonCommand {
        @Parameters(
                arity = "0..1",
                paramLabel = "ID|NAME",
                description = "An ID from 'faults', or the name of a node or client (default: all faults).")
        private @Nullable String target;

        @Override
        void validate() {
            require(!"all".equals(target), "to heal all faults, run 'clusterjar heal' without an argument");
        }

        @Override
        JsonNode request(ApiClient api) {
            if (target == null) {
                return api.delete(FAULTS);
            }
            return target.matches("[0-9]+") ? api.delete(FAULTS + "/" + target) : healNamed(api, target);
        }

        @Override
        Map<String, String> otherNames() {
            return Map.of("id", "ID");
        }

        private static JsonNode healNamed(ApiClient api, String name) {
            ObjectNode result = Json.object();
            for (JsonNode fault : api.get(FAULTS).path("faults")) {
                if (Json.strings(fault.path("a")).contains(name)
                        || Json.strings(fault.path("b")).contains(name)) {
                    result.withArrayProperty("actions")
                            .add(api.delete(FAULTS + "/" + fault.path("id").asLong(0))
                                    .path("action"));
                }
            }
            if (result.isEmpty()) {
                throw new CommandException(
                        "no active fault names '" + name + "'; pass an ID or a name from 'clusterjar faults'");
            }
            return result;
        }

        @Override
        void print(JsonNode response, PrintStream out) {
            if (response.has("actions")) {
                response.path("actions").forEach(action -> out.println(Text.line(Results.of(action))));
            } else {
                super.print(response, out);
            }
        }
    }

    @Command(
            name = "faults",
            description = {"List the active faults."},
            footer = {"", "Examples:", "  clusterjar faults", "  clusterjar faults --json"})
    static final class Faults extends JsonCommand {
        @Override
        JsonNode request(ApiClient api) {
            return api.get(FAULTS);
        }

        @Override
        void print(JsonNode response, PrintStream out) {
            if (response.path("faults").isEmpty()) {
                out.println("No active faults");
            } else {
                printFaults(response.path("faults"), out);
            }
        }
    }

    static void printFaults(JsonNode faults, PrintStream out) {
        Table table = new Table().row("FAULT", "KIND", "SINCE", "DESCRIPTION");
        for (JsonNode fault : faults) {
            table.row(
                    fault.path("id").asString(""),
                    fault.path("kind").asString(""),
                    Text.seconds(fault.path("sinceMs").asDouble(0)),
                    fault.path("description").asString(""));
        }
        table.print(out);
    }
}
