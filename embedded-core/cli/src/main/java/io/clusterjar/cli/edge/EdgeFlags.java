package io.clusterjar.cli.edge;

import io.clusterjar.cli.support.Context;
import io.clusterjar.cli.support.UsageException;
import io.clusterjar.edge.internal.options.EdgeDescription;
import io.clusterjar.edge.internal.options.EdgeOption;
import io.clusterjar.edge.internal.options.EdgeOption.Kind;
import io.clusterjar.edge.internal.remote.RemoteMachine;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Binds the flags of the {@code edge} commands to a table of edge options. */
final class EdgeFlags {
    private EdgeFlags() {}

    static void addTo(CommandSpec command, List<EdgeOption> table) {
        for (EdgeOption option : table) {
            Kind kind = option.kind();
            String note = kind == Kind.SECRET
                    ? " Other users can see a flag, so prefer the file or " + option.variable() + "."
                    : kind.isRepeatable() ? " Repeatable." : "";
            command.addOption(OptionSpec.builder(option.flag())
                    .type(kind == Kind.FLAG ? boolean.class : kind.isRepeatable() ? String[].class : String.class)
                    .paramLabel(labelOf(option))
                    .order(command.options().size())
                    .description(option.description() + note)
                    .build());
        }
    }

    private static String labelOf(EdgeOption option) {
        return switch (option.kind()) {
            case TEXT, SECRET, FLAG -> "TEXT";
            case NUMBER -> "N";
            case PATH, PATHS -> "PATH";
            case ADDRESS -> "HOST:PORT";
            case WORDS -> "A,B";
            case PARAMETERS -> "NAME=VALUE";
        };
    }

    /** Throws if the command line has a flag of {@code edge} itself before this subcommand. */
    static void rejectThoseOfTheMachine(CommandSpec spec) {
        for (OptionSpec option : Objects.requireNonNull(spec.parent()).options()) {
            if (!option.originalStringValues().isEmpty()) {
                throw new UsageException(option.longestName() + " does not apply to " + spec.name());
            }
        }
    }

    /** Calls the machine that the flags of a subcommand name, and converts the failures to those of a command. */
    static <T> T callMember(CommandSpec command, Context context, Function<RemoteMachine, T> call) {
        return MachineCommand.withMember(command, context, member -> call.apply(new RemoteMachine(member)));
    }

    /** Reads the parsed flags. A secret that has neither its flag nor its file comes from its environment variable. */
    static EdgeDescription read(CommandSpec command, List<EdgeOption> table, Context context) {
        EdgeDescription description = new EdgeDescription(table, EdgeOption::flag);
        List<String> arguments = command.commandLine().getParseResult().expandedArgs();
        for (EdgeOption option : table) {
            // The parser would convert an empty boolean.
            Object value = arguments.contains(option.flag() + "=")
                    ? ""
                    : command.findOption(option.flag()).getValue();
            if (value != null) {
                description.set(
                        option,
                        option.flag(),
                        value instanceof String[] texts ? List.of(texts) : List.of(value.toString()));
            }
        }
        for (EdgeOption option : table) {
            String secret = option.kind() == Kind.SECRET ? context.environment().get(option.variable()) : null;
            if (secret != null && !description.has(option.name()) && !description.has(option.name() + "-file")) {
                description.set(option, option.variable(), List.of(secret));
            }
        }
        return description;
    }
}
