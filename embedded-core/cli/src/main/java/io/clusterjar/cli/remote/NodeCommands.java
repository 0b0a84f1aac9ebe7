package io.clusterjar.cli.remote;

import io.clusterjar.cli.api.ApiClient;
import io.clusterjar.cli.api.Json;
import io.clusterjar.cli.support.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The commands that operate nodes and move roles or slots. */
@SuppressWarnings("UnusedVariable") // body() reads the annotated fields
final class NodeCommands {
    private NodeCommands() {}

    @Command(
            name = "stop",
            description = {"Shut a node down cleanly.", "'restart' starts it again. 'down' stops the whole deployment."
            },
            footer = {"", "Examples:", "  clusterjar stop node-1"})
    static final class Stop extends JsonCommand {
        @Parameters(index = "0", paramLabel = "NODE", description = "The name, ID or address of a node.")
        private String node = "";

        @Override
        JsonNode request(ApiClient api) {
            return api.post(nodePath(node, "stop"), Json.object());
        }
    }

    @Command(
            name = "restart",
            description = {"Restart a node, whether it is running or down."},
            footer = {
                "",
                "Examples:",
                "  clusterjar restart node-1",
                "  clusterjar restart node-4 --server-version valkey-9.1"
            })
    static final class Restart extends JsonCommand {
        @Parameters(index = "0", paramLabel = "NODE", description = "The name, ID or address of a node.")
        private String node = "";

        @Option(names = "--without-data", description = "Start with an empty data set.")
        private boolean withoutData;

        @Option(names = "--server-version", paramLabel = "V", description = "Start as this server version.")
        private @Nullable String version;

        @Override
        JsonNode request(ApiClient api) {
            return api.post(nodePath(node, "restart"), body("node"));
        }
    }

    @Command(
            name = "resume",
            description = {"Resume a paused node."},
            footer = {"", "Examples:", "  clusterjar resume node-1"})
    static final class Resume extends JsonCommand {
        @Parameters(index = "0", paramLabel = "NODE", description = "The name, ID or address of a node.")
        private String node = "";

        @Override
        JsonNode request(ApiClient api) {
            return api.post(nodePath(node, "resume"), Json.object());
        }
    }

    @Command(
            name = "failover",
            description = {"Promote a replica with a manual failover."},
            footer = {"", "Examples:", "  clusterjar failover node-4", "  clusterjar failover node-4 --takeover"})
    static final class Failover extends JsonCommand {
        @Parameters(
                arity = "0..1",
                paramLabel = "NODE",
                description = "The replica to promote, or the master to replace (default: the first with a replica).")
        private @Nullable String node;

        @Option(names = "--force", description = "Do not coordinate with the master.")
        private boolean force;

        @Option(names = "--takeover", description = "Do not hold an election either.")
        private boolean takeover;

        @Override
        void validate() {
            require(!(force && takeover), "--force and --takeover exclude each other");
        }

        @Override
        JsonNode request(ApiClient api) {
            ObjectNode body = body("force", "takeover");
            return api.post("/v1/failover", force || takeover ? body.put("mode", force ? "force" : "takeover") : body);
        }

        @Override
        Map<String, String> otherNames() {
            return Map.of("mode=force", "--force", "mode=takeover", "--takeover");
        }
    }

    @Command(
            name = "reshard",
            description = {"Move slots and their keys to another master."},
            footer = {
                "",
                "Examples:",
                "  clusterjar reshard --to node-1 --slots 100 --from node-2",
                "  clusterjar reshard --to node-1 --key cart:42 --hold-at half-moved",
                "  clusterjar reshard --to node-3 --range \"0-99,200\""
            })
    static final class Reshard extends JsonCommand {
        private static final Pattern RANGE = Pattern.compile("[0-9]{1,5}(-[0-9]{1,5})?");

        @Option(
                names = "--to",
                required = true,
                paramLabel = "NODE",
                order = 1,
                description = "The master that receives the slots.")
        private String to = "";

        @Option(names = "--slots", paramLabel = "N", order = 2, description = "Move this many slots.")
        private @Nullable Integer slots;

        @Option(names = "--key", paramLabel = "KEY", order = 3, description = "Move the slot of this key.")
        private @Nullable String key;

        @Option(names = "--range", paramLabel = "A-B", split = ",", order = 4, description = "Move these slots.")
        private List<String> ranges = new ArrayList<>();

        @Option(
                names = "--from",
                paramLabel = "NODE",
                split = ",",
                order = 5,
                description = "The masters that --slots takes from (default: all others).")
        private List<String> from = new ArrayList<>();

        @Option(
                names = "--hold-at",
                paramLabel = "STEP",
                order = 6,
                description = "Stop at opened, half-moved, all-moved or taken, until 'heal' finishes the migration.")
        private @Nullable String holdAt;

        @Option(
                names = "--atomic",
                order = 7,
                description = "Migrate atomically (Redis 8.8, Valkey 9.1). Its steps are copied and handoff.")
        private boolean atomic;

        @Override
        void validate() {
            int selections = (slots == null ? 0 : 1) + (key == null ? 0 : 1) + (ranges.isEmpty() ? 0 : 1);
            require(selections == 1, "reshard requires exactly one of --slots, --key and --range");
            for (String range : ranges) {
                require(RANGE.matcher(range).matches(), "--range=" + range + " must be a slot or a range such as 0-99");
            }
        }

        @Override
        JsonNode request(ApiClient api) {
            ObjectNode body = body("ranges");
            for (String range : ranges) {
                String[] bounds = range.split("-", 2);
                body.withArrayProperty("ranges")
                        .addArray()
                        .add(Integer.parseInt(bounds[0]))
                        .add(Integer.parseInt(bounds[bounds.length - 1]));
            }

            return api.post("/v1/reshard", body);
        }

        @Override
        String summary(JsonNode response) {
            return super.summary(response) + "; "
                    + Text.count(response.path("keysMoved").asLong(0), "key") + " moved";
        }
    }

    @Command(
            name = "reset",
            description = {
                "Restore the initial nodes, data and clock, and remove all faults.",
                "The clock shows the system time again, unless 'up' ran with CLUSTERJAR_KEEP_CLOCK_ON_RESET=true."
            },
            footer = {"", "Examples:", "  clusterjar reset"})
    static final class Reset extends JsonCommand {
        @Override
        JsonNode request(ApiClient api) {
            return api.post("/v1/reset", Json.object());
        }
    }

    static String nodePath(String node, String operation) {
        return "/v1/nodes/" + ApiClient.encode(node) + "/" + operation;
    }
}
