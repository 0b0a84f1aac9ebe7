package io.clusterjar.cli.edge;

import io.clusterjar.ClusterjarException;
import io.clusterjar.cli.api.Json;
import io.clusterjar.cli.support.CommandException;
import io.clusterjar.cli.support.Context;
import io.clusterjar.cli.support.Text;
import io.clusterjar.cli.support.UsageException;
import io.clusterjar.edge.EdgeCluster;
import io.clusterjar.edge.Upstream;
import io.clusterjar.edge.internal.options.EdgeOptions;
import io.clusterjar.edge.internal.remote.Removal;
import java.io.UncheckedIOException;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** The subcommands of {@code edge} that change a running cluster. */
@Command(sortOptions = false, abbreviateSynopsis = true)
final class MachineCommand implements Callable<Integer> {
    /** Changes the cluster, and returns the line to print. */
    private interface Change {
        String apply(Upstream member, String peer, boolean json);
    }

    private final Context context;
    private final Change change;
    private final CommandSpec spec;

    private MachineCommand(Context context, Change change) {
        this.context = context;
        this.change = change;
        spec = CommandSpec.forAnnotatedObject(this);
        EdgeFlags.addTo(spec, EdgeOptions.MEMBER);
    }

    static void addTo(CommandSpec edge, Context context) {
        new MachineCommand(context, (member, peer, _) -> add(member, peer))
                .registerWithMachine(
                        edge,
                        "add-machine",
                        "Give a new machine its share of the slots and replicas.",
                        "Start it first, with --peers that list it and the existing machines.");
        new MachineCommand(context, MachineCommand::remove)
                .withJson()
                .registerWithMachine(
                        edge,
                        "remove-machine",
                        "Move the slots and replicas of a machine to the others.",
                        "The machine can be down, if its masters have failed over. The command waits up to 10s for"
                                + " its outbox, and names the events that are left.");
        new MachineCommand(context, (member, _, _) -> acceptDataLoss(member))
                .register(
                        edge,
                        "accept-data-loss",
                        "",
                        "Serve every slot without the machines that do not answer.",
                        "This can lose confirmed writes. Run it only if health names it, and the disks of those"
                                + " machines are lost, or every copy of a shard is damaged.");
        BackupCommand.addTo(edge, context);
        RestoreCommand.addTo(edge, context);
    }

    private static String add(Upstream member, String peer) {
        EdgeCluster.addMachine(member, peer);
        return "Added " + peer + ". Add it to --peers on the other machines.";
    }

    private static String remove(Upstream member, String peer, boolean json) {
        Removal removal = Removal.run(member, peer);
        if (json) {
            return Json.write(Json.object()
                    .put("machine", peer)
                    .put("outboxEvents", removal.outboxEvents())
                    .put("warning", removal.warning()));
        }
        return removal.warning() == null
                ? "Removed " + peer + ". Stop it, and remove it from --peers."
                : "Removed " + peer + ". " + removal.warning() + ". Remove it from --peers on the other machines.";
    }

    private static String acceptDataLoss(Upstream member) {
        EdgeCluster.acceptDataLoss(member);
        return "Every slot is served. Confirmed replies also need most copies of each shard. If machines are missing,"
                + " start them with empty directories, and run add-machine for each.";
    }

    private MachineCommand withJson() {
        spec.addOption(OptionSpec.builder("--json")
                .type(boolean.class)
                .initialValue(false)
                .description("Print one line of JSON.")
                .build());
        return this;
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
                        "  clusterjar edge " + name + example + " --member a:6379 --member-tls-directory admin");
        edge.addSubcommand(name, spec);
    }

    @Override
    public Integer call() {
        String peer = spec.positionalParameters().isEmpty()
                ? ""
                : spec.positionalParameters().getFirst().getValue();
        OptionSpec json = spec.findOption("--json");
        return json != null && json.<Boolean>getValue()
                ? JsonFailure.reporting(context, "machine", peer, () -> run(peer, true))
                : run(peer, false);
    }

    private int run(String peer, boolean json) {
        String line = withMember(spec, context, member -> change.apply(member, peer, json));
        context.out().println(json ? line : Text.line(line));
        return ExitCode.OK;
    }

    /** Runs an operation on the member that the flags name, and converts its failures to those of a command. */
    static <T> T withMember(CommandSpec spec, Context context, Function<Upstream, T> operation) {
        EdgeFlags.rejectThoseOfTheMachine(spec);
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
