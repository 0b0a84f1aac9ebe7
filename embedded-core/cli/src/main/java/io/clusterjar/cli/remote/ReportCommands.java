package io.clusterjar.cli.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterjar.cli.api.ApiClient;
import io.clusterjar.cli.api.EventSummary;
import io.clusterjar.cli.api.Json;
import io.clusterjar.cli.support.CommandException;
import io.clusterjar.cli.support.Context;
import io.clusterjar.cli.support.Table;
import io.clusterjar.cli.support.Text;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import javax.lang.model.SourceVersion;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** The commands that report what happened. */
final class ReportCommands {
    private ReportCommands() {}

    @Command(
            name = "events",
            description = {
                "Print faults, elections and role changes as they happen.",
                "It starts with the events that are still recorded, and runs until Ctrl-C."
            },
            footer = {"", "Examples:", "  clusterjar events", "  clusterjar events --all --json --no-follow"})
    static final class Events extends RemoteCommand {
        @Option(names = "--all", order = 1, description = "Include bus messages, requests and every node's own report.")
        private boolean all;

        @Option(names = "--no-follow", order = 2, description = "Exit after the recorded events.")
        private boolean noFollow;

        @Option(
                names = "--cursor",
                paramLabel = "N",
                order = 3,
                description = "Start after the event with this cursor.")
        private long cursor;

        @Option(names = "--json", order = 100, description = "Print one JSON object per line.")
        private boolean json;

        @Override
        int run(ApiClient api, Context context) {
            EventSummary summary = new EventSummary();
            api.events("/v1/events?cursor=" + cursor + "&follow=" + !noFollow, event -> {
                if (all || summary.test(event)) {
                    printEvent(json ? Json.write(event) : EventSummary.line(event), context.out());
                }
            });
            return ExitCode.OK;
        }
    }

    @Command(
            name = "timeline",
            description = {"Print the timeline, or save it as an interactive page."},
            footer = {
                "",
                "Examples:",
                "  clusterjar timeline",
                "  clusterjar timeline -o run.html",
                "  clusterjar timeline --format jsonl"
            })
    static final class Timeline extends RemoteCommand {
        @Option(
                names = {"-o", "--output"},
                paramLabel = "FILE",
                order = 1,
                description = "Write to this file instead of standard output.")
        private @Nullable Path file;

        @Option(
                names = "--format",
                paramLabel = "FORMAT",
                order = 2,
                description = "text, html or jsonl (default: by the file's extension, otherwise text).")
        private @Nullable String format;

        @Option(names = "--width", paramLabel = "N", order = 3, description = "Columns of the text format.")
        private @Nullable Integer width;

        @Override
        int run(ApiClient api, Context context) {
            String chosen = format != null ? format : formatOfFile();
            String text = api.send(
                    "GET",
                    "/v1/timeline?format=" + ApiClient.encode(chosen) + (width == null ? "" : "&width=" + width),
                    null);
            if (file == null && !chosen.equals("html")) {
                context.out().println(Text.lines(chosen.equals("jsonl") ? Text.json(text) : text));
            } else {
                writeDocument(text, file, context);
            }
            return ExitCode.OK;
        }

        private String formatOfFile() {
            String name = String.valueOf(file).toLowerCase(Locale.ROOT);
            return name.endsWith(".html") || name.endsWith(".htm")
                    ? "html"
                    : name.endsWith(".jsonl") ? "jsonl" : "text";
        }
    }

    @Command(
            name = "lost-writes",
            description = {"List the writes that were acknowledged and then discarded."},
            footer = {"", "Examples:", "  clusterjar lost-writes", "  clusterjar lost-writes --json"})
    static final class LostWrites extends JsonCommand {
        @Override
        JsonNode request(ApiClient api) {
            return api.get("/v1/lost-writes");
        }

        @Override
        void print(JsonNode response, PrintStream out) {
            JsonNode writes = response.path("writes");
            if (!writes.isEmpty()) {
                Table table =
                        new Table().row("ACKNOWLEDGED", "DISCARDED", "CLIENT", "NODE", "CAUSE", "PERMITTED", "REQUEST");
                for (JsonNode write : writes) {
                    table.row(
                            Text.seconds(write.path("acknowledgedAtMs").asDouble(0)),
                            Text.seconds(write.path("discardedAtMs").asDouble(0)),
                            write.path("client").asString("-"),
                            write.path("node").asString("-"),
                            write.path("cause").asString(""),
                            write.path("permitted").asBoolean(false) ? "yes" : "no",
                            write.path("request").asString(""));
                }
                table.print(out);
            }
            long count = response.path("count").asLong(0);
            out.println(Text.count(count, "lost write")
                    + (count > writes.size() ? ", of which " + writes.size() + " are listed" : "")
                    + (response.path("complete").asBoolean(false)
                            ? ""
                            : "; the recording is incomplete, so there may be more"));
        }
    }

    @Command(
            name = "export-test",
            description = {"Export the actions so far as a JUnit test.", "With -o, the class is named after the file."},
            footer = {"", "Examples:", "  clusterjar export-test -o src/test/java/RecordedTest.java"})
    static final class ExportTest extends RemoteCommand {
        @Option(
                names = {"-o", "--output"},
                paramLabel = "FILE",
                order = 1,
                description = "Write to this file instead of standard output.")
        private @Nullable Path file;

        @Override
        int run(ApiClient api, Context context) {
            String source = api.send("GET", "/v1/actions/junit", null);
            writeDocument(file == null ? source : namedAfter(file, source), file, context);
            return ExitCode.OK;
        }

        /** Gives the class the file's name, unless Java forbids that name or the source imports it. */
        private static String namedAfter(Path file, String source) {
            String name = String.valueOf(file.getFileName()).replaceFirst("\\.java$", "");
            boolean valid = SourceVersion.isIdentifier(name)
                    && !SourceVersion.isKeyword(name)
                    && !name.matches("var|yield|record|sealed|permits")
                    && !source.contains("." + name + ";\n");
            return valid ? source.replace("\nclass RecordedTest {", "\nclass " + name + " {") : source;
        }
    }

    /** Prints an event at once. Ends the stream if the reader is gone, as after {@code | head}. */
    static void printEvent(String line, PrintStream out) {
        out.println(line);
        if (out.checkError()) {
            throw new CommandException("standard output was closed");
        }
    }

    /** Writes a document as UTF-8 to a file or a pipe, or escaped to a terminal. */
    static void writeDocument(String text, @Nullable Path file, Context context) {
        if (file != null) {
            try {
                Files.writeString(file, text);
            } catch (IOException e) {
                throw new CommandException("cannot write " + file + ": " + e, e);
            }
            context.out().println(Text.line("Wrote " + file));
        } else if (context.terminal()) {
            context.out().println(Text.lines(text));
        } else {
            context.out().writeBytes(text.getBytes(UTF_8));
        }
    }
}
