package io.clusterjar.cli.remote;

import io.clusterjar.cli.api.ApiClient;
import io.clusterjar.cli.api.Json;
import io.clusterjar.cli.support.Text;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The commands that act as clients of the deployment. */
@SuppressWarnings("UnusedVariable") // body() reads the annotated fields
final class ClientCommands {
    private ClientCommands() {}

    /** A command on one client. It reports a new client, because its name may be misspelled. */
    abstract static class NamedClientCommand extends JsonCommand {
        @Parameters(
                index = "0",
                paramLabel = "CLIENT",
                description = "The name of the client. It is created if it is new.")
        String name = "";

        String path() {
            return "/v1/clients/" + ApiClient.encode(name);
        }

        @Override
        void print(JsonNode response, PrintStream out) {
            super.print(response, out);
            if (response.path("created").asBoolean(false)) {
                List<String> others = Json.strings(response.path("otherClients"));
                out.println(Text.line("Created the new client " + name
                        + (others.isEmpty() ? "" : "; the other clients are " + String.join(", ", others))));
            }
        }
    }

    @Command(
            name = "client",
            description = {
                "Create, place or delete a named client with its own addresses.",
                "An application that connects to these addresses can be named in 'partition', 'isolate' and 'latency'."
            },
            footer = {
                "",
                "Examples:",
                "  clusterjar client shop",
                "  clusterjar client shop --with node-1",
                "  clusterjar client shop --delete"
            })
    static final class Client extends NamedClientCommand {
        @Option(
                names = "--with",
                paramLabel = "NODE",
                description = "Place the client on this node's side of every partition.")
        private @Nullable String placeWith;

        @Option(names = "--delete", description = "Delete the client: stop its writes and close its connections.")
        private boolean delete;

        @Override
        void validate() {
            require(placeWith == null || !delete, "--delete takes no --with");
        }

        @Override
        JsonNode request(ApiClient api) {
            return delete ? api.delete(path()) : api.put(path(), body("name"));
        }

        @Override
        String summary(JsonNode response) {
            if (delete) {
                return super.summary(response);
            }
            List<String> sentinels = Json.strings(response.path("sentinelAddresses"));
            String endpoints = response.path("endpointAddresses").properties().stream()
                    .map(endpoint -> "; " + endpoint.getKey() + ": "
                            + endpoint.getValue().asString(""))
                    .collect(Collectors.joining());
            return super.summary(response) + "; addresses: "
                    + String.join(",", Json.strings(response.path("addresses")))
                    + (sentinels.isEmpty() ? "" : "; sentinels: " + String.join(",", sentinels)) + endpoints;
        }
    }

    @Command(
            name = "write",
            description = {"Send writes from a named client, once or continuously."},
            footer = {
                "",
                "Examples:",
                "  clusterjar write shop --count 100",
                "  clusterjar write shop --start --key cart",
                "  clusterjar write shop --stop"
            })
    static final class Write extends NamedClientCommand {
        @Option(names = "--count", paramLabel = "N", order = 1, description = "Send this many writes now.")
        private @Nullable Integer count;

        @Option(names = "--start", order = 2, description = "Start writing in the background.")
        private boolean start;

        @Option(names = "--stop", order = 3, description = "Stop writing in the background.")
        private boolean stop;

        @Option(
                names = "--key",
                paramLabel = "KEY",
                order = 4,
                description = "The hash tag that selects the slot (default: a slot of the client's node).")
        private @Nullable String key;

        @Option(
                names = "--interval",
                paramLabel = "DURATION",
                order = 5,
                description = "With --start: the time between writes.")
        private @Nullable String interval;

        @Override
        void validate() {
            require(
                    (count == null ? 0 : 1) + (start ? 1 : 0) + (stop ? 1 : 0) == 1,
                    "write requires exactly one of --count, --start and --stop");
            require(interval == null || start, "--interval requires --start");
            require(key == null || !stop, "--stop takes no --key");
        }

        @Override
        JsonNode request(ApiClient api) {
            if (stop) {
                return api.delete(path() + "/writer");
            }
            ObjectNode body = body("name", "start");
            return count == null ? api.put(path() + "/writer", body) : api.post(path() + "/writes", body);
        }

        @Override
        String summary(JsonNode response) {
            if (count == null) {
                return super.summary(response);
            }
            return name + ": " + response.path("acknowledged").asLong(0) + " acknowledged, "
                    + response.path("refused").asLong(0) + " refused, "
                    + response.path("unknown").asLong(0) + " unknown"
                    + (response.hasNonNull("lastError")
                            ? "; last error: " + response.path("lastError").asString("")
                            : "");
        }
    }

    @Command(
            name = "exec",
            description = {
                "Run a Redis command on a node and print the reply.",
                "Redirects are followed only with -c. The exit code is 1 after an error reply."
            },
            footer = {
                "",
                "Examples:",
                "  clusterjar exec node-1 -- CLUSTER INFO",
                "  clusterjar exec node-1 -c -- SET greeting hello",
                "  clusterjar exec node-2 -- LRANGE queue 0 -1",
                "  clusterjar exec node-2 --line \"KEYS *\""
            })
    static final class Exec extends JsonCommand {
        @Parameters(index = "0", paramLabel = "NODE", description = "The name, ID or address of a node.")
        private String node = "";

        @Parameters(index = "1..*", arity = "0..*", paramLabel = "ARG", description = "The command and its arguments.")
        private List<String> args = new ArrayList<>();

        @Option(
                names = "--line",
                paramLabel = "LINE",
                description = "The command as one line in the syntax of redis-cli. Use it for * and ? on Windows,"
                        + " where Java replaces such an ARG with file names.")
        private @Nullable String line;

        @Option(
                names = {"-c", "--follow-redirects"},
                description = "Follow MOVED and ASK, like redis-cli -c, and print which node answered.")
        private boolean followRedirects;

        @Override
        void validate() {
            require(args.isEmpty() == (line != null), "exec requires either the words of a command or --line");
        }

        @Override
        JsonNode request(ApiClient api) {
            return api.post(NodeCommands.nodePath(node, "commands"), body("node"));
        }

        @Override
        void print(JsonNode response, PrintStream out) {
            List<String> redirects = Json.strings(response.path("redirects"));
            if (!redirects.isEmpty()) {
                out.println(Text.line("-> Redirected to "
                        + response.path("node").asString("") + " (" + String.join(", ", redirects) + ")"));
            }
            out.println(Text.lines(response.path("text").asString("")));
        }

        @Override
        int exitCode(JsonNode response) {
            return response.path("error").asBoolean(false) ? ExitCode.SOFTWARE : ExitCode.OK;
        }
    }
}
