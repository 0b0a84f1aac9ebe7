package io.clusterjar.cli.edge;

import io.clusterjar.cli.api.Json;
import io.clusterjar.cli.support.Context;
import io.clusterjar.cli.support.Text;
import io.clusterjar.edge.internal.options.EdgeOptions;
import io.clusterjar.edge.internal.remote.RemoteData;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code edge backup}. */
@Command(
        sortOptions = false,
        abbreviateSynopsis = true,
        description = {
            "Write the data of a running machine or site to one RDB file.",
            "The file has all shards as of one moment. A site pauses its writes for at most 2 seconds. An existing file"
                    + " is replaced only by a verified one."
        },
        footer = {"", "Example:", "  clusterjar edge backup shop.rdb --member a:6379 --member-tls-directory admin"})
final class BackupCommand implements Callable<Integer> {
    private final Context context;
    private final CommandSpec spec;

    @Parameters(paramLabel = "FILE", description = "The file to write, on this computer.")
    private Path file = Path.of("");

    @Option(
            names = "--portable",
            description = "Write a file that a real Redis loads, and the Search indexes and compaction rules as"
                    + " commands to FILE.commands.")
    private boolean portable;

    @Option(names = "--json", description = "Print one line of JSON.")
    private boolean json;

    private BackupCommand(Context context) {
        this.context = context;
        spec = CommandSpec.forAnnotatedObject(this);
        EdgeFlags.addTo(spec, EdgeOptions.MEMBER);
    }

    static void addTo(CommandSpec edge, Context context) {
        edge.addSubcommand("backup", new BackupCommand(context).spec);
    }

    @Override
    public Integer call() {
        return json ? JsonFailure.reporting(context, file, this::backUp) : backUp();
    }

    private int backUp() {
        Path target = file.toAbsolutePath();
        long keys = MachineCommand.withMember(spec, context, member -> RemoteData.backUp(member, target, portable));
        String commands = portable ? RemoteData.commandsOf(target).toString() : null;
        if (json) {
            context.out()
                    .println(Json.write(Json.object()
                            .put("file", target.toString())
                            .put("keys", keys)
                            .put("commands", commands)));
        } else {
            context.out()
                    .println(Text.line("Wrote " + Text.count(keys, "key") + " to " + target
                            + (portable ? ", and the definitions to " + commands : "") + "."));
        }
        return ExitCode.OK;
    }
}
