package io.clusterjar.cli.edge;

import io.clusterjar.cli.api.Json;
import io.clusterjar.cli.support.CommandException;
import io.clusterjar.cli.support.Context;
import io.clusterjar.cli.support.ShutdownGuard;
import io.clusterjar.cli.support.Text;
import io.clusterjar.cli.support.UsageException;
import io.clusterjar.edge.internal.options.EdgeOptions;
import io.clusterjar.edge.internal.remote.RemoteData;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** The command {@code edge restore}. */
@Command(
        sortOptions = false,
        abbreviateSynopsis = true,
        description = {
            "Load a backup into a running machine or site of any size.",
            "It verifies the file first. Clients get LOADING until a majority of the copies has fsynced the data. After"
                    + " a failure or Ctrl-C it loads the old data again. After a kill, see `edge status`."
        },
        footer = {"", "Example:", "  clusterjar edge restore shop.rdb --member a:6379 --member-tls-directory admin"})
final class RestoreCommand implements Callable<Integer> {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    /** The longest time for which loading the old data delays the exit after Ctrl-C. */
    private static final int MAX_UNDO_SECONDS = 3600;

    private final Context context;
    private final CommandSpec spec;

    @Parameters(paramLabel = "FILE", description = "The RDB file, on this computer.")
    private Path file = Path.of("");

    @Option(names = "--replace", description = "Replace existing data, after saving it to a file.")
    private boolean replace;

    @Option(
            names = "--old-data",
            paramLabel = "FILE",
            description =
                    "A new file for the data that --replace removes. Default: replaced-TIME.rdb beside the backup.")
    private @Nullable Path oldData;

    @Option(names = "--json", description = "Print one line of JSON.")
    private boolean json;

    private RestoreCommand(Context context) {
        this.context = context;
        spec = CommandSpec.forAnnotatedObject(this);
        EdgeFlags.addTo(spec, EdgeOptions.MEMBER);
    }

    static void addTo(CommandSpec edge, Context context) {
        edge.addSubcommand("restore", new RestoreCommand(context).spec);
    }

    @Override
    public Integer call() {
        Thread worker = Thread.currentThread();
        Runnable cancel = () -> {
            context.err().println("Stopping. Any change is undone first.");
            worker.interrupt();
        };
        try (ShutdownGuard guard = ShutdownGuard.install(context.stop(), cancel, MAX_UNDO_SECONDS)) {
            try {
                return json ? JsonFailure.reporting(context, file, this::restore) : restore();
            } catch (CommandException e) {
                if (!guard.isSignalled()) {
                    throw e;
                }
                context.err().println(Text.line("clusterjar: " + e.getMessage())); // the JVM halts after the guard
                return ExitCode.SOFTWARE;
            }
        }
    }

    private int restore() {
        Path source = file.toAbsolutePath();
        if (!Files.isRegularFile(source)) {
            throw new UsageException(source + (Files.exists(source) ? " is not a regular file" : " does not exist"));
        } else if (oldData != null && !replace) {
            throw new UsageException("--old-data requires --replace");
        }
        Path aside = replace && oldData == null ? unusedName(source) : oldData;
        RemoteData.Restored restored =
                MachineCommand.withMember(spec, context, member -> RemoteData.restore(member, source, aside));
        List<String> warnings = new ArrayList<>(restored.warnings());
        Path commands = RemoteData.commandsOf(source);
        if (commands.toFile().length() > 0) {
            warnings.add("A portable backup has no indexes and rules. Replay " + commands
                    + " with redis-cli -c, on a node that `edge status` lists as a master");
        }
        print(source, restored, warnings);
        return ExitCode.OK;
    }

    private static Path unusedName(Path source) {
        String base = "replaced-" + TIME.format(Instant.now());
        Path name = source.resolveSibling(base + ".rdb");
        for (int i = 2; Files.exists(name); i++) {
            name = source.resolveSibling(base + "-" + i + ".rdb");
        }
        return name;
    }

    private void print(Path source, RemoteData.Restored restored, List<String> warnings) {
        String saved = restored.oldData() == null ? null : restored.oldData().toString();
        if (json) {
            ObjectNode result = Json.object()
                    .put("file", source.toString())
                    .put("keys", restored.keys())
                    .put("oldData", saved);
            result.set("warnings", Json.array(warnings));
            context.out().println(Json.write(result));
        } else {
            context.out()
                    .println(Text.line("Restored " + Text.count(restored.keys(), "key") + " from " + source + "."
                            + (saved == null ? "" : " The old data is in " + saved + ".")));
            warnings.forEach(warning -> context.out().println(Text.line("Warning: " + warning)));
        }
    }
}
