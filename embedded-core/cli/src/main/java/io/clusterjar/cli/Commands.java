package io.clusterjar.cli;

import io.clusterjar.cli.demo.DemoCommand;
import io.clusterjar.cli.simulate.SimulateCommand;
import io.clusterjar.cli.support.Context;
import io.clusterjar.cli.up.DownCommand;
import io.clusterjar.cli.up.UpCommand;
import java.util.List;

/** The list of commands. They are created by name, so that an invocation loads only the one that it runs. */
final class Commands {
    /**
     * A section of the help.
     *
     * @param heading its heading
     * @param names its commands
     */
    record Group(String heading, List<String> names) {}

    static final List<Group> GROUPS = List.of(new Group("Run", List.of("up", "down", "demo", "simulate")));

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
            default -> throw new IllegalArgumentException("name=" + name + " is not a command");
        };
    }
}
