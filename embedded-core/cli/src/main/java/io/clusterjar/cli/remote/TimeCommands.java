package io.clusterjar.cli.remote;

import io.clusterjar.cli.api.ApiClient;
import io.clusterjar.cli.api.Json;
import io.clusterjar.cli.support.Text;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** The commands that control the clock and wait for conditions. */
@SuppressWarnings("UnusedVariable") // body() reads the annotated fields
final class TimeCommands {
    private TimeCommands() {}

    @Command(
            name = "clock",
            description = {"Show, freeze, unfreeze or speed up the cluster clock."},
            footer = {"", "Examples:", "  clusterjar clock", "  clusterjar clock freeze", "  clusterjar clock speed 10"
            })
    static final class Clock extends JsonCommand {
        @Parameters(index = "0", arity = "0..1", paramLabel = "OPERATION", description = "freeze, unfreeze or speed.")
        private @Nullable String operation;

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "FACTOR",
                description = "For speed: cluster time per real time. 1 is normal.")
        private @Nullable Double speed;

        @Override
        void validate() {
            require(
                    operation == null || List.of("freeze", "unfreeze", "speed").contains(operation),
                    "clock has no operation '" + operation + "'; use freeze, unfreeze or speed");
            if ("speed".equals(operation)) {
                require(speed != null && Double.isFinite(speed), "clock speed requires a factor, such as 10");
            } else {
                require(speed == null, "clock " + operation + " takes no factor");
            }
        }

        @Override
        JsonNode request(ApiClient api) {
            if (operation == null) {
                return api.get("/v1/clock");
            }
            return api.put(
                    "/v1/clock",
                    speed != null ? body("operation") : Json.object().put("frozen", operation.equals("freeze")));
        }

        @Override
        String summary(JsonNode response) {
            return operation != null
                    ? super.summary(response)
                    : response.path("now").asString("") + ", " + describe(response);
        }
    }

    @Command(
            name = "advance",
            description = {"Advance the cluster clock, so that TTLs and timeouts expire."},
            footer = {"", "Examples:", "  clusterjar advance 30s", "  clusterjar advance 2h"})
    static final class Advance extends JsonCommand {
        @Parameters(
                paramLabel = "DURATION",
                description = "For example 250ms, 15s, 5m, 2h or 30d. At most 365d; repeat the command for more.")
        private String duration = "";

        @Override
        JsonNode request(ApiClient api) {
            return api.post("/v1/clock/advance", body());
        }
    }

    @Command(
            name = "await",
            description = {
                "Wait for a condition. The exit code is 1 after a timeout.",
                "",
                "Conditions:",
                "  cluster-ok, converged, replicated     The whole deployment",
                "  running, down, master, replica NODE   The state or role of a node",
                "  suspected NODE                        A running node marks NODE as PFAIL or FAIL",
                "  node-cluster-ok, cluster-down NODE    The cluster_state that a node reports",
                "  replica-of, sees-failed NODE OTHER    How a node relates to another",
                "  master-is, master-changed NODE        NODE is, or is no longer, the master of --key,",
                "                                        --slot or --master-name",
                "  master-known                          A running node is that master",
                ""
            },
            footer = {
                "",
                "Examples:",
                "  clusterjar await converged --timeout 30s",
                "  clusterjar await master-changed node-1 --slot 0 --fast-forward"
            })
    static final class Await extends JsonCommand {
        @Parameters(index = "0", paramLabel = "CONDITION", description = "One of the conditions above.")
        private String condition = "";

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "NODE",
                description = "The node that the condition is about.")
        private @Nullable String node;

        @Parameters(index = "2", arity = "0..1", paramLabel = "OTHER", description = "The second node.")
        private @Nullable String other;

        @Option(names = "--key", paramLabel = "KEY", order = 1, description = "Select the master of this key.")
        private @Nullable String key;

        @Option(names = "--slot", paramLabel = "N", order = 2, description = "Select the master of this slot.")
        private @Nullable Integer slot;

        @Option(
                names = "--master-name",
                paramLabel = "NAME",
                order = 3,
                description = "Select the master that Sentinel monitors under this name.")
        private @Nullable String masterName;

        @Option(
                names = "--timeout",
                paramLabel = "DURATION",
                order = 4,
                description = "Fail after this much real time (default: 60s, at most 10m).")
        private @Nullable String timeout;

        @Option(names = "--fast-forward", order = 5, description = "Advance the clock instead of waiting in real time.")
        private boolean fastForward;

        @Override
        JsonNode request(ApiClient api) {
            return api.post("/v1/await", body());
        }

        @Override
        String summary(JsonNode response) {
            return super.summary(response) + " ("
                    + Text.seconds(response.path("waitedMs").asDouble(0)) + ")"
                    + (response.hasNonNull("master")
                            ? "; the master is " + response.path("master").asString("")
                            : "");
        }
    }

    /** Describes a clock of the API, such as {@code 12.500s since the start, frozen}. */
    static String describe(JsonNode clock) {
        double speed = clock.path("speed").asDouble(1);
        return Text.seconds(clock.path("timeMs").asDouble(0)) + " since the start"
                + (clock.path("frozen").asBoolean(false) ? ", frozen" : "") + (speed == 1 ? "" : ", speed " + speed);
    }
}
