package io.clusterjar.cli;

import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** The top-level command, which has only the help and the version. */
@Command(
        name = "clusterjar",
        versionProvider = RootCommand.Version.class,
        synopsisSubcommandLabel = "COMMAND [ARGUMENTS]",
        description = "Runs a Redis Cluster, Sentinel or standalone deployment, and injects faults into it.",
        commandListHeading = "",
        footer = {
            "",
            "Examples:",
            "  clusterjar up --console              Start six nodes and open the live console",
            "  clusterjar isolate node-1            In a second terminal: cut off a master",
            "  clusterjar advance 30s               Skip the node timeout",
            "  clusterjar status                    See which replica took over",
            "  clusterjar heal                      Remove all faults",
            "",
            "Run 'clusterjar COMMAND --help' for the options of a command.",
            "Exit codes: 0 success, 1 failure or timeout, 2 invalid command line."
        })
// picocli assigns the annotated fields, and reads the help options itself.
@SuppressWarnings({"NullAway.Init", "UnusedVariable"})
final class RootCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            order = Integer.MAX_VALUE,
            description = "Print this help.")
    private boolean help;

    @Option(
            names = {"-V", "--version"},
            versionHelp = true,
            description = "Print the version.")
    private boolean version;

    @Override
    public Integer call() {
        spec.commandLine().usage(spec.commandLine().getErr());
        return ExitCode.USAGE;
    }

    /** Renders the commands in groups, each with the first line of its description. */
    static String commandList() {
        StringBuilder text = new StringBuilder();
        for (Commands.Group group : Commands.GROUPS) {
            text.append(String.format("%n%s:%n", group.heading()));
            for (String name : group.names()) {
                text.append(String.format("  %-13s%s%n", name, Commands.summary(name)));
            }
        }
        return text.toString();
    }

    /** Reads the version from the jar's manifest. */
    static final class Version implements IVersionProvider {
        @Override
        public String[] getVersion() {
            String version = RootCommand.class.getPackage().getImplementationVersion();
            return new String[] {"clusterjar " + Objects.requireNonNullElse(version, "(development build)")};
        }
    }
}
