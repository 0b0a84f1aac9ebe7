package io.clusterjar.cli.edge;

import io.clusterjar.ClusterjarException;
import io.clusterjar.cli.support.CommandException;
import io.clusterjar.cli.support.Context;
import io.clusterjar.edge.EdgeClient;
import io.clusterjar.edge.EdgeRedis;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;

/** The command {@code edge warm-up}: the training run of an AOT cache, which records classes and method profiles. */
@Command(
        sortOptions = false,
        abbreviateSynopsis = true,
        description = {
            "Start and recover a temporary machine, to create the JVM's AOT cache.",
            "The machine listens on a free loopback port. Its files are deleted afterwards."
        },
        footer = {"", "Example:", "  java -XX:AOTCacheOutput=edge.aot -jar clusterjar.jar edge warm-up"})
final class WarmUpCommand implements Callable<Integer> {
    /** Enough for the JIT to profile the loading of both kinds of file. */
    private static final int KEYS_PER_FILE = 50_000;

    private static final int KEYS_PER_BATCH = 1_000;
    private static final int STRINGS_PER_COLLECTION = 20;

    private final Context context;
    private final CommandSpec spec;

    private WarmUpCommand(Context context) {
        this.context = context;
        spec = CommandSpec.forAnnotatedObject(this);
    }

    static void addTo(CommandSpec edge, Context context) {
        edge.addSubcommand("warm-up", new WarmUpCommand(context).spec);
    }

    @Override
    public Integer call() {
        EdgeFlags.rejectThoseOfTheMachine(spec);
        try {
            Path directory = Files.createTempDirectory("clusterjar-warm-up");
            try {
                fill(directory.resolve("data"));
                recover(directory.resolve("data"));
            } finally {
                delete(directory);
            }
        } catch (IOException | UncheckedIOException | ClusterjarException e) {
            String temporary = System.getProperty("java.io.tmpdir");
            throw new CommandException("the warm-up, which needs 64 MB in " + temporary + ", failed: " + e, e);
        }
        context.out().println("Started and recovered a temporary machine.");
        return ExitCode.OK;
    }

    /** Leaves an AOF with an RDB file as its base, followed by commands. */
    private static void fill(Path data) {
        Logger logger = Logger.getLogger("io.clusterjar.edge");
        Level level = logger.getLevel();
        logger.setLevel(Level.SEVERE);
        try (EdgeRedis edge = EdgeRedis.builder(data).start()) {
            write(edge.client(), "base:");
            edge.client().execute("BGREWRITEAOF");
            write(edge.client(), "tail:");
        } finally {
            logger.setLevel(level);
        }
    }

    private static void write(EdgeClient client, String prefix) {
        for (int first = 0; first < KEYS_PER_FILE; first += KEYS_PER_BATCH) {
            List<List<String>> commands = new ArrayList<>();
            for (int i = first; i < first + KEYS_PER_BATCH; i++) {
                String key = prefix + i;
                commands.add(
                        switch (i % (5 * STRINGS_PER_COLLECTION)) {
                            case 0 -> List.of("HSET", key, "field", key);
                            case 1 -> List.of("RPUSH", key, key);
                            case 2 -> List.of("SADD", key, key);
                            case 3 -> List.of("ZADD", key, "1", key);
                            case 4 -> List.of("SET", key, key, "EX", "3600");
                            default -> List.of("SET", key, "the value of " + key);
                        });
            }
            for (EdgeClient.Result result : client.executeAll(commands)) {
                var _ = result.value(); // throws the command's error
            }
        }
    }

    /** Runs the {@code edge} command itself, which stops as soon as it has started. */
    private static void recover(Path data) {
        PrintStream discarded = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        CommandSpec edge =
                EdgeCommand.create(new Context(discarded, discarded, Map.of(), false, new CountDownLatch(0)));
        new CommandLine(edge).parseArgs("--directory", data.toString());
        ((EdgeCommand) edge.userObject()).call();
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
