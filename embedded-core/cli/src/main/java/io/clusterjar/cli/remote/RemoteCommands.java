package io.clusterjar.cli.remote;

import static java.util.Objects.requireNonNull;

import io.clusterjar.cli.support.Context;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;

/** Creates the commands of this package. */
public final class RemoteCommands {
    private RemoteCommands() {}

    /**
     * Returns the picocli model of a command.
     *
     * @throws IllegalArgumentException if there is no such command
     */
    public static CommandSpec create(String name, Context context) {
        requireNonNull(context, "context");
        RemoteCommand command = create(requireNonNull(name, "name"));

        CommandSpec annotated = CommandSpec.forAnnotatedObject(command);
        Callable<Integer> call = () -> command.run(annotated, context);
        CommandSpec spec = CommandSpec.wrapWithoutInspection(call).addMixin(name, annotated);
        spec.parser().allowOptionsAsOptionParameters(true); // a key may look like an option
        if (command instanceof InjectCommand) {
            spec.usageMessage().footer(InjectCommand.footer());
        }
        return spec;
    }

    /** Returns the annotated class of a command. */
    public static Class<?> typeOf(String name) {
        return create(requireNonNull(name, "name")).getClass();
    }

    private static RemoteCommand create(String name) {
        return switch (name) {
            case "status" -> new StatusCommand();
            case "api" -> new ApiCommand();
            case "inject" -> new InjectCommand();
            case "partition" -> new FaultCommands.Partition();
            case "isolate" -> new FaultCommands.Isolate();
            case "latency" -> new FaultCommands.Latency();
            case "crash" -> new FaultCommands.Crash();
            case "pause" -> new FaultCommands.Pause();
            case "chaos" -> new ChaosCommand();
            case "heal" -> new FaultCommands.Heal();
            case "faults" -> new FaultCommands.Faults();
            case "stop" -> new NodeCommands.Stop();
            case "restart" -> new NodeCommands.Restart();
            case "resume" -> new NodeCommands.Resume();
            case "failover" -> new NodeCommands.Failover();
            case "reshard" -> new NodeCommands.Reshard();
            case "reset" -> new NodeCommands.Reset();
            case "clock" -> new TimeCommands.Clock();
            case "advance" -> new TimeCommands.Advance();
            case "await" -> new TimeCommands.Await();
            case "client" -> new ClientCommands.Client();
            case "write" -> new ClientCommands.Write();
            case "exec" -> new ClientCommands.Exec();
            case "events" -> new ReportCommands.Events();
            case "timeline" -> new ReportCommands.Timeline();
            case "lost-writes" -> new ReportCommands.LostWrites();
            case "export-test" -> new ReportCommands.ExportTest();
            default -> throw new IllegalArgumentException("name=" + name + " is not a command");
        };
    }
}
