package io.clusterjar.cli;

import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code help} command. */
@Command(
        name = "help",
        description = "Print the help of a command.",
        footer = {"", "Example:", "  clusterjar help partition"})
final class HelpCommand implements Callable<Integer> {
    // picocli assigns it before the call.
    @SuppressWarnings("NullAway.Init")
    @Spec
    private CommandSpec spec;

    @Parameters(arity = "0..1", paramLabel = "COMMAND", description = "The command (default: list all commands).")
    private @Nullable String name;

    @Override
    public Integer call() {
        CommandLine root = spec.root().commandLine();
        CommandLine command = name == null ? root : root.getSubcommands().get(name);
        if (command == null) {
            throw new CommandLine.UnmatchedArgumentException(root, List.of(String.valueOf(name)));
        }
        command.usage(root.getOut());
        return ExitCode.OK;
    }
}
