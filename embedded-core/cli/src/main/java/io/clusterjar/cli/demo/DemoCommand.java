package io.clusterjar.cli.demo;

import static java.util.Objects.requireNonNull;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.cli.api.ApiClient;
import io.clusterjar.cli.api.Json;
import io.clusterjar.cli.support.CommandException;
import io.clusterjar.cli.support.Context;
import io.clusterjar.cli.support.Text;
import io.clusterjar.cli.support.UsageException;
import io.clusterjar.cli.up.UpCommand;
import io.clusterjar.control.ControlServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** The {@code demo} command: lists the guided demos, or runs one through a control API that it starts itself. */
@Command(
        name = "demo",
        sortOptions = false,
        description = {
            "List the guided demos, or run one, such as split-brain.",
            "A demo starts its own deployment. Exits with 1 if the outcome differs from the script."
        },
        footer = {
            "",
            "Examples:",
            "  clusterjar demo",
            "  clusterjar demo split-brain",
            "  clusterjar demo resharding --console"
        })
public final class DemoCommand implements Callable<Integer> {
    private final Context context;

    @Parameters(arity = "0..1", paramLabel = "NAME", description = "The demo to run. Omit it to list the demos.")
    private @Nullable String name;

    @Option(names = "--console", description = "Step through the demo in the live console.")
    private boolean console;

    @Option(names = "--no-open", description = "With --console, do not open a browser.")
    private boolean noOpen;

    @Option(names = "--commands", description = "Also print the command lines that each step is made of.")
    private boolean commands;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "The timeline page to write (default: clusterjar-NAME.html).")
    private @Nullable Path output;

    @Option(names = "--jsonl", description = "Also write the timeline as JSON Lines, beside the page.")
    private boolean jsonl;

    @Option(names = "--no-timeline", description = "Do not write the timeline page.")
    private boolean noTimeline;

    /** Creates the command. */
    public DemoCommand(Context context) {
        this.context = requireNonNull(context, "context");
    }

    @Override
    public Integer call() {
        checkOptions();
        String chosen = name;
        if (chosen != null && console) {
            return openConsole(chosen);
        }
        // A control server needs a deployment of its own. The smallest one will do, because the demo brings another.
        try (EmbeddedRedis idle = EmbeddedRedis.builder().start();
                ControlServer server = ControlServer.start(idle)) {
            ApiClient api = new ApiClient(server.uri(), server.token());
            if (chosen == null) {
                new StoryPrinter(context, commands)
                        .printCatalogue(api.get("/v1/demos").path("demos"));
                return ExitCode.OK;
            }
            return play(api, start(api, chosen));
        }
    }

    private void checkOptions() {
        boolean printing = commands || jsonl || noTimeline || output != null;
        if (name == null && (console || printing)) {
            throw new UsageException("these options need the name of a demo; 'clusterjar demo' lists the names");
        }
        if (console && printing) {
            throw new UsageException("--commands, --output, --jsonl and --no-timeline have no effect with --console");
        }
        if (noOpen && !console) {
            throw new UsageException("--no-open requires --console");
        }
        if (noTimeline && (output != null || jsonl)) {
            throw new UsageException((jsonl ? "--jsonl" : "--output") + " has no effect with --no-timeline");
        }
    }

    private static JsonNode start(ApiClient api, String demo) {
        List<String> names = api.get("/v1/demos").path("demos").findValuesAsString("name");
        if (!names.contains(demo)) {
            throw new UsageException(
                    "unknown demo '" + Text.line(demo) + "'; the demos are " + String.join(", ", names));
        }
        return api.put("/v1/demo", Json.object().put("name", demo));
    }

    /** Runs the remaining steps of a started demo, and returns the exit code. */
    int play(ApiClient api, JsonNode started) {
        StoryPrinter printer = new StoryPrinter(context, commands);
        String demo = started.path("name").asString("");
        JsonNode status = started;
        printer.printHeading(status);
        while (!status.hasNonNull("verdict")) {
            status = api.post("/v1/demo/next", Json.object());
            printer.printLatestStep(status);
        }
        printer.printVerdict(status.path("verdict"));
        printer.printFooter(demo, noTimeline ? null : writeTimeline(api, demo));
        return status.path("verdict").path("asExpected").asBoolean(false) ? ExitCode.OK : ExitCode.SOFTWARE;
    }

    /** Returns the page's path, or null after a warning. A file that an option requested must be written. */
    private @Nullable Path writeTimeline(ApiClient api, String demo) {
        Path page = (output != null ? output : Path.of("clusterjar-" + demo + ".html")).toAbsolutePath();
        String html = api.forDemo().send("GET", "/v1/timeline?format=html", null);
        try {
            Path directory = page.getParent();
            if (directory != null && !Files.isDirectory(directory)) {
                Files.createDirectories(directory);
            }
            if (jsonl) {
                Files.writeString(
                        Path.of(page.toString().replaceFirst("\\.html$", "") + ".jsonl"),
                        api.forDemo().send("GET", "/v1/timeline?format=jsonl", null));
            }
            return Files.writeString(page, html);
        } catch (IOException e) {
            if (output != null || jsonl) {
                throw new CommandException("cannot write the timeline to " + page + ": " + e, e);
            }
            context.err().println(Text.line("clusterjar: warning: cannot write the timeline to " + page + ": " + e));
            return null;
        }
    }

    private int openConsole(String demo) {
        UpCommand up = new UpCommand(context, api -> {
            String title = start(api, demo).path("title").asString("");
            context.out().println("The demo \"" + title + "\" is ready in the console, on a deployment of its own.");
            context.out().println("When you exit the demo, the console shows this cluster:");
            context.out().println();
        });
        String[] options = noOpen
                ? new String[] {"--console", "--port", "0", "--no-open"}
                : new String[] {"--console", "--port", "0"};
        return CommandLine.populateCommand(up, options).call();
    }
}
