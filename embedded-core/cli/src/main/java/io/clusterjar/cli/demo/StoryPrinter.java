package io.clusterjar.cli.demo;

import io.clusterjar.cli.support.Context;
import io.clusterjar.cli.support.Text;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Help.Ansi;
import tools.jackson.databind.JsonNode;

/** Lays out the responses of the demo routes for a terminal. */
final class StoryPrinter {
    private static final int WIDTH = 100;
    private static final String INDENT = " ".repeat(12);

    private final PrintStream out;
    private final boolean colour;
    private final boolean commands;

    StoryPrinter(Context context, boolean commands) {
        this.out = context.out();
        this.colour = context.terminal() && context.variable("NO_COLOR").isEmpty() && Ansi.AUTO.enabled();
        this.commands = commands;
    }

    void printCatalogue(JsonNode demos) {
        int width = demos.findValuesAsString("name").stream()
                .mapToInt(String::length)
                .max()
                .orElse(0);
        for (JsonNode demo : demos) {
            String name = demo.path("name").asString("");
            out.println(name
                    + " ".repeat(width - name.length() + 2)
                    + demo.path("summary").asString(""));
        }
        out.println();
        out.println("Run one with 'clusterjar demo NAME', or watch it with 'clusterjar demo NAME --console'.");
    }

    void printHeading(JsonNode status) {
        print("", "", status.path("title").asString(""), Ansi.Style.bold);
        print("", "", status.path("summary").asString("") + " Times are cluster time.", null);
        out.println();
    }

    void printLatestStep(JsonNode status) {
        int number = status.path("completed").asInt(0);
        JsonNode step = status.path("steps").path(number - 1);
        String margin = String.format(
                Locale.ROOT, "%2d %6.1fs  ", number, step.path("timeMs").asLong(0) / 1000.0);
        boolean happened = step.path("outcome").asString("").equals("as-scripted");
        print(margin, INDENT, (happened ? "" : "Script: ") + step.path("text").asString(""), null);
        if (commands) {
            for (JsonNode action : step.path("actions")) {
                out.println(INDENT + "$ " + Text.line(action.path("cli").asString("")));
            }
        }
        print(INDENT + "-> ", INDENT + "   ", step.path("result").asString(""), Ansi.Style.fg_cyan);
    }

    void printVerdict(JsonNode verdict) {
        out.println();
        String label = verdict.path("asExpected").asBoolean(false) ? "Verdict:    " : "UNEXPECTED: ";
        print(label, INDENT, verdict.path("text").asString(""), Ansi.Style.bold);
    }

    void printFooter(String demo, @Nullable Path timeline) {
        out.println();
        if (timeline != null) {
            out.println("Timeline:   " + Text.line(timeline.toString()));
        }
        out.println("Watch it:   clusterjar demo " + demo + " --console");
    }

    /** Prints wrapped text. The prefixes of the first and the following lines have the same length. */
    private void print(String first, String following, String text, Ansi.@Nullable Style style) {
        String prefix = first;
        for (String line : wrap(Text.line(text), WIDTH - first.length())) {
            out.println(prefix + (colour && style != null ? style.on() + line + Ansi.Style.reset.on() : line));
            prefix = following;
        }
    }

    private static List<String> wrap(String text, int width) {
        List<String> lines = new ArrayList<>();
        String rest = text;
        while (rest.length() > width && rest.lastIndexOf(' ', width) > 0) {
            int end = rest.lastIndexOf(' ', width);
            lines.add(rest.substring(0, end));
            rest = rest.substring(end + 1);
        }
        lines.add(rest);
        return lines;
    }
}
