package io.clusterjar.cli.edge;

import io.clusterjar.ClusterjarException;
import io.clusterjar.cli.support.CommandException;
import io.clusterjar.cli.support.Context;
import io.clusterjar.cli.support.Text;
import io.clusterjar.cli.support.UsageException;
import io.clusterjar.edge.EdgeCluster;
import io.clusterjar.edge.Upstream;
import io.clusterjar.edge.internal.options.EdgeOptions;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** The subcommands of {@code edge} that change a running cluster. */
@Command(sortOptions = false, abbreviateSynopsis = true)
final class MachineCommand implements Callable<Integer> {
    private final Context context;
    private final BiConsumer<Upstream, String> change;
    private final String result;
    private final CommandSpec spec;

    private MachineCommand(Context context, BiConsumer<Upstream, String> change, String result) {
        this.context = context;
        this.change = change;
        this.result = result;
        spec = CommandSpec.forAnnotatedObject(this);
        EdgeFlags.addTo(spec, EdgeOptions.MEMBER);
    }

    static void addTo(CommandSpec edge, Context context) {
        new MachineCommand(context, EdgeCluster::addMachine, "Added %s. Add it to --peers on the other machines.")
                .registerWithMachine(
                        edge,
                        "add-machine",
                        "Give a new machine its share of the slots and replicas.",
                        "Start it first, with --peers that list it and the existing machines.");
        new MachineCommand(context, EdgeCluster::removeMachine, "Removed %s. Stop it, and remove it from --peers.")
                .registerWithMachine(
                        edge,
                        "remove-machine",
                        "Move the slots and replicas of a machine to the others.",
                        "The machine can be down, if its masters have failed over.");
        new MachineCommand(
                        context,
                        (member, none) -> EdgeCluster.acceptDataLoss(member),
                        "Every slot is served. Empty the directories of the missing machines before they start again.")
                .register(
                        edge,
                        "accept-data-loss",
                        "",
                        "Serve every slot without the machines that do not answer.",
                        "This can lose confirmed writes. Run it only if health names it, and those machines will not"
                                + " return.");
        BackupCommand.addTo(edge, context);
        RestoreCommand.addTo(edge, context);
    }

    private void registerWithMachine(CommandSpec edge, String name, String summary, String condition) {
        spec.addPositional(PositionalParamSpec.builder()
                .index("0")
                .arity("1")
                .required(true)
                .type(String.class)
                .paramLabel("HOST:PORT")
                .description("The machine, as in --peers.")
                .build());
        register(edge, name, " d:6379", summary, condition + " After a failure, run the command again to continue.");
    }

    private void register(CommandSpec edge, String name, String example, String... description) {
        spec.usageMessage()
                .description(description)
                .footer(
                        "",
                        "Example:",
                        "  clusterjar edge " + name + example + " --member a:6379 --member-password-file secret");
        edge.addSubcommand(name, spec);
    }

    @Override
    public Integer call() {
        String peer = spec.positionalParameters().isEmpty()
                ? ""
                : spec.positionalParameters().get(0).getValue();
        String message = withMember(spec, context, member -> {
            change.accept(member, peer);
            return result.replace("%s", peer);
        });
        context.out().println(Text.line(message));
        return ExitCode.OK;
    }

    /** Runs an operation on the member that the flags name, and converts its failures to those of a command. */
    static <T> T withMember(CommandSpec spec, Context context, Function<Upstream, T> operation) {
        for (OptionSpec option : Objects.requireNonNull(spec.parent()).options()) {
            if (!option.originalStringValues().isEmpty()) {
                throw new UsageException(option.longestName() + " does not apply to " + spec.name());
            }
        }
        try {
            return operation.apply(
                    EdgeFlags.read(spec, EdgeOptions.MEMBER, context).member());
        } catch (IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        } catch (ClusterjarException | UncheckedIOException e) {
            throw new CommandException(String.valueOf(e.getMessage()), e);
        }
    }
}
