package io.clusterjar.cli;

import io.clusterjar.cli.support.UsageException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code completion} command. picocli generates one script that works in both shells. */
@Command(
        name = "completion",
        description = {"Print a completion script for bash or zsh.", "It completes a command or alias named clusterjar."
        },
        footer = {
            "",
            "Example, for ~/.bashrc or ~/.zshrc:",
            "  alias clusterjar='java -jar /path/to/clusterjar.jar'",
            "  source <(clusterjar completion)"
        })
final class CompletionCommand implements Callable<Integer> {
    // picocli assigns it before the call.
    @SuppressWarnings("NullAway.Init")
    @Spec
    private CommandSpec spec;

    @Parameters(arity = "0..1", paramLabel = "SHELL", description = "bash (default) or zsh.")
    private String shell = "bash";

    @Override
    public Integer call() {
        if (!List.of("bash", "zsh").contains(shell)) {
            throw new UsageException("shell=" + shell + " must be bash or zsh");
        }
        // The script must have Unix line endings on every platform, so it does not end with println.
        spec.commandLine()
                .getOut()
                .print(AutoComplete.bash(spec.root().name(), spec.root().commandLine()));
        spec.commandLine().getOut().flush();
        return ExitCode.OK;
    }
}
