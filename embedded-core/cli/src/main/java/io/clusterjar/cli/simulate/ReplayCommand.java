package io.clusterjar.cli.simulate;

import io.clusterjar.cli.support.Text;
import java.util.Set;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Builds the command line that replays a run. A replay line alone does not name the deployment or the checks. */
final class ReplayCommand {
    /** Options that select runs or shape the output, or whose value the replay line contains. */
    private static final Set<String> OMITTED = Set.of(
            "--seeds",
            "--replay",
            "--duration",
            "--clients",
            "--threads",
            "--details",
            "--shrink-runs",
            "--no-shrink",
            "--output",
            "--no-timeline",
            "--json");

    private static final Pattern PLAIN_WORD = Pattern.compile("[A-Za-z0-9_./:=+-]+");

    /** Text to which bash, cmd and PowerShell give no meaning within double quotes. */
    private static final Pattern DOUBLE_QUOTABLE = Pattern.compile("(?:[ -~&&[^\"$`!%\\\\]]|\\\\\\w)++");

    private ReplayCommand() {}

    /** Returns a command with the relevant options of this invocation. */
    static String of(ParseResult parsed, String replayLine) {
        StringBuilder command = new StringBuilder("clusterjar simulate");
        for (OptionSpec option : parsed.matchedOptionsSet()) {
            String name = option.longestName();
            if (OMITTED.contains(name)) {
                continue;
            }
            if (name.equals("--sentinel")) {
                String names =
                        String.join(",", ShapeOptions.of(parsed.commandSpec()).getSentinel());
                command.append(option.<Boolean>getValue() ? (" " + name + " " + names).stripTrailing() : "");
                continue;
            }
            if (option.arity().max() == 0) {
                command.append(' ').append(name);
                continue;
            }
            for (String value : option.originalStringValues()) {
                command.append(' ')
                        .append(name)
                        .append(' ')
                        .append(quote(name.equals("--faults") ? oneLine(value) : value));
            }
        }
        return Text.line(command + " --replay " + quote(replayLine));
    }

    private static String oneLine(String plan) {
        return plan.strip().replaceAll("(?m)^\\s*#.*\\R?", "").replaceAll("\\R+", plan.contains("@") ? "; " : " ");
    }

    private static String quote(String word) {
        if (PLAIN_WORD.matcher(word).matches()) {
            return word;
        }
        return DOUBLE_QUOTABLE.matcher(word).matches() ? '"' + word + '"' : "'" + word.replace("'", "'\\''") + "'";
    }
}
