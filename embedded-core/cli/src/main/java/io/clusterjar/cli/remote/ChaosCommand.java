package io.clusterjar.cli.remote;

import io.clusterjar.cli.api.ApiClient;
import io.clusterjar.cli.api.Json;
import io.clusterjar.cli.support.PlanFile;
import io.clusterjar.cli.support.Text;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** The {@code chaos} command, which starts, shows and stops a fault plan. */
@Command(
        name = "chaos",
        description = {
            "Start, show or stop a fault plan or a random mix of faults.",
            "The plan runs in the background. Without arguments, the command prints the latest one."
        },
        footer = {
            "",
            "Examples:",
            "  clusterjar chaos standard --seed 7 --duration 5m",
            "  clusterjar chaos \"@1s+20s isolate node-1; @30s+5s crash node-2\"",
            "  clusterjar chaos --file outage.plan --speed 10",
            "  clusterjar chaos --stop"
        })
final class ChaosCommand extends JsonCommand {
    private static final String CHAOS = "/v1/chaos";

    @Parameters(arity = "0..1", paramLabel = "PLAN", description = "The steps of a plan, or a mix such as standard.")
    private @Nullable String text;

    @Option(names = "--file", paramLabel = "FILE", order = 1, description = "Read the plan or mix from a file.")
    private @Nullable Path file;

    @Option(names = "--seed", paramLabel = "N", order = 2, description = "The seed of a mix (default: 1).")
    private @Nullable Long seed;

    @Option(
            names = "--duration",
            paramLabel = "DURATION",
            order = 3,
            description = "Heal the faults after this much cluster time (default: the plan's length; 1m for a mix).")
    private @Nullable String duration;

    @Option(names = "--speed", paramLabel = "FACTOR", order = 4, description = "The clock's speed during the plan.")
    private @Nullable Double speed;

    @Option(names = "--stop", order = 5, description = "Stop the running plan and heal its faults.")
    private boolean stop;

    @Override
    void validate() {
        require(text == null || file == null, "PLAN cannot be combined with --file");
        require(
                text == null || !text.matches("[^@#\\s]*[./\\\\]\\S*"),
                "PLAN is the text of a plan; to read a file, use --file " + text);
        require(!stop || (text == null && file == null), "--stop takes no plan");
        require(
                text != null || file != null || (seed == null && duration == null && speed == null),
                "--seed, --duration and --speed require PLAN or --file");
        require(speed == null || Double.isFinite(speed), "--speed must be a number, such as 10");
        if (file != null) {
            text = PlanFile.read("--file", file);
        }
    }

    @Override
    JsonNode request(ApiClient api) {
        return stop ? api.delete(CHAOS) : text == null ? api.get(CHAOS) : api.post(CHAOS, body());
    }

    @Override
    Map<String, String> otherNames() {
        return file == null ? Map.of() : Map.of("text", "--file " + file);
    }

    /** Prints a plan in the form that {@code --file} reads. */
    @Override
    void print(JsonNode response, PrintStream out) {
        if (response.has("action")) {
            super.print(response, out);
            return;
        }
        out.println("# " + (response.hasNonNull("fault") ? "Running as fault " + response.at("/fault/id") : "Ended")
                + ", seed " + response.path("seed"));
        Json.strings(response.path("steps")).forEach(step -> out.println(Text.line(step)));
    }
}
