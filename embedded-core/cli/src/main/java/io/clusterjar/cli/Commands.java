package io.clusterjar.cli;

import io.clusterjar.cli.demo.DemoCommand;
import io.clusterjar.cli.edge.EdgeCommand;
import io.clusterjar.cli.remote.RemoteCommands;
import io.clusterjar.cli.simulate.SimulateCommand;
import io.clusterjar.cli.support.Context;
import io.clusterjar.cli.up.DownCommand;
import io.clusterjar.cli.up.UpCommand;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;

/** The list of commands. They are created by name, so that an invocation loads only the one that it runs. */
final class Commands {
    /**
     * A section of the help.
     *
     * @param heading its heading
     * @param names its commands
     */
    record Group(String heading, List<String> names) {}

    static final List<Group> GROUPS = List.of(
            new Group("Run", List.of("up", "down", "demo", "simulate", "server", "edge")),
            new Group("Inspect", List.of("status", "faults", "events", "timeline", "lost-writes", "export-test")),
            new Group(
                    "Inject faults",
                    List.of("inject", "partition", "isolate", "latency", "crash", "pause", "chaos", "heal")),
            new Group("Operate", List.of("stop", "restart", "resume", "failover", "reshard", "reset")),
            new Group("Control time", List.of("clock", "advance", "await")),
            new Group("Act as a client", List.of("client", "write", "exec")),
            new Group("Other", List.of("api", "completion", "help")));

    private Commands() {}

    static List<String> names() {
        return GROUPS.stream().flatMap(group -> group.names().stream()).toList();
    }

    static Object create(String name, Context context) {
        return switch (name) {
            case "up" -> new UpCommand(context);
            case "down" -> new DownCommand(context);
            case "demo" -> new DemoCommand(context);
            case "simulate" -> new SimulateCommand(context);
            case "server" -> new ServerCommand();
            case "edge" -> EdgeCommand.create(context);
            case "completion" -> new CompletionCommand();
            case "help" -> new HelpCommand();
            default -> RemoteCommands.create(name, context);
        };
    }

    /** Returns the first line of a command's description, without building its options. */
    static String summary(String name) {
        Class<?> type = switch (name) {
            case "up" -> UpCommand.class;
            case "down" -> DownCommand.class;
            case "demo" -> DemoCommand.class;
            case "simulate" -> SimulateCommand.class;
            case "server" -> ServerCommand.class;
            case "edge" -> EdgeCommand.class;
            case "completion" -> CompletionCommand.class;
            case "help" -> HelpCommand.class;
            default -> RemoteCommands.typeOf(name);
        };
        return Objects.requireNonNull(type.getAnnotation(Command.class)).description()[0];
    }
}
