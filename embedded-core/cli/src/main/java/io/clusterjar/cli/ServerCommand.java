package io.clusterjar.cli;

import io.clusterjar.cli.support.CommandException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

/** The {@code server} command. It passes its arguments to the standalone server, which halts the JVM when it ends. */
@Command(
        name = ServerCommand.NAME,
        description = {
            "Run one node or sentinel with the arguments of redis-server.",
            "It has no control API. Every redis.conf directive can be an option."
        },
        footer = {
            "",
            "Examples:",
            "  clusterjar server redis.conf --port 7777 --bind 127.0.0.1",
            "  clusterjar server sentinel.conf --sentinel",
            "  clusterjar server --server-version valkey-9.1 --bind 127.0.0.1"
        })
final class ServerCommand implements Callable<Integer> {
    static final String NAME = "server";

    @Parameters(paramLabel = "ARG", description = "Configuration files, followed by directives as --name value.")
    private List<String> args = new ArrayList<>();

    /** Inserts {@code --} after the command, so that picocli parses none of the server's options except the help. */
    static String[] protectArguments(String[] commandLine) {
        if (commandLine.length < 2
                || !commandLine[0].equals(NAME)
                || List.of("-h", "--help").contains(commandLine[1])) {
            return commandLine;
        }
        List<String> words = new ArrayList<>(List.of(commandLine));
        words.add(1, "--");
        return words.toArray(String[]::new);
    }

    @Override
    public Integer call() throws InterruptedException {
        try {
            io.clusterjar.server.Main.main(args.toArray(String[]::new));
        } catch (IOException e) {
            throw new CommandException("the server cannot start: " + e, e);
        }
        return ExitCode.OK;
    }
}
