package io.clusterjar.samples;

import io.clusterjar.ServerVersion;
import io.clusterjar.cli.deployment.DeploymentOptions;
import io.clusterjar.cli.support.CommandException;
import io.clusterjar.cli.support.Context;
import io.clusterjar.cli.support.UsageException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import redis.clients.jedis.HostAndPort;

/** The command-line entry point of the samples. */
public final class Main {
    /** Exit status: the sample ended as expected. */
    static final int OK = 0;

    /** Exit status: a demo had an unexpected result. */
    static final int UNEXPECTED = 1;

    /** Exit status: the command line is invalid, or the sample could not start. */
    static final int USAGE = 2;

    private static final int MAX_PORT = 65_535;

    private static final String COMMANDS =
            "split-brain, failover, sentinel, resharding, graduate, scale, timeline, edge, serve";

    private static final String HELP = """
            Usage: java -jar clusterjar-samples.jar COMMAND [OPTIONS]

            Samples:
              edge DIR HOST:PORT  Replicate the server at HOST:PORT into DIR, and queue events for it while offline;
                                  accepts --server-version
              graduate [BINARY]   Migrate a live cluster to real servers (default: redis-server)
              scale FILE [SIZES]  Plot bus traffic and failover time by cluster size (default: 10,30,100 nodes)

            Deprecated; use these commands of clusterjar.jar:
              split-brain         demo split-brain, and demo split-brain-min-replicas
              failover            demo lost-write
              sentinel            demo sentinel-failover
              resharding          demo resharding
              timeline FILE       demo split-brain --output FILE --jsonl
              serve               up. serve has no control API, and fails if its ports are in use

            Options of serve:
            %s
            Exit status: 0 on success, 1 if a story has an unexpected result, 2 if the command line is invalid or a
            port is in use. serve exits with 130 on SIGINT and 143 on SIGTERM.
            """;

    private Main() {}

    /**
     * Runs a sample.
     *
     * @param args the command and its options
     */
    public static void main(String[] args) {
        int status = run(args, System.out, System.err, new CountDownLatch(1));
        if (status != OK) {
            System.exit(status);
        }
    }

    /**
     * Runs a sample and returns the exit status.
     *
     * @param interrupted stops {@code serve} and {@code edge} when counted down
     */
    static int run(String[] args, PrintStream out, PrintStream err, CountDownLatch interrupted) {
        try {
            return dispatch(List.of(args), new Context(out, err, System.getenv(), false, interrupted));
        } catch (UsageException | CommandException e) {
            err.println("clusterjar: " + e.getMessage());
            return USAGE;
        }
    }

    private static int dispatch(List<String> args, Context context) {
        PrintStream out = context.out();
        if (args.isEmpty()) {
            throw new UsageException("missing command; use one of " + COMMANDS + ", or --help");
        }
        String command = args.get(0);
        List<String> options = args.subList(1, args.size());
        if (command.equals("--help")
                || command.equals("help")
                || command.equals("-h")
                || options.contains("--help")
                || options.contains("-h")) {
            out.print(HELP.formatted(ServeOptions.help()));
            return OK;
        }
        ToolDemos demos = new ToolDemos(context);
        return switch (command) {
            case "split-brain" -> {
                requireNoOptions(command, options);
                yield demos.splitBrain();
            }
            case "failover" -> {
                requireNoOptions(command, options);
                yield demos.run("lost-write");
            }
            case "sentinel" -> {
                requireNoOptions(command, options);
                yield demos.run("sentinel-failover");
            }
            case "resharding" -> {
                requireNoOptions(command, options);
                yield demos.run("resharding");
            }
            case "graduate" -> {
                if (options.size() > 1) {
                    throw new UsageException(
                            "graduate takes at most one server binary, but was given " + String.join(" ", options));
                }
                yield status(LiveMigrationDemo.run(
                        options.isEmpty() ? LiveMigrationDemo.DEFAULT_BINARY : options.get(0), out));
            }
            case "scale" -> {
                if (options.isEmpty() || options.size() > 2) {
                    throw new UsageException(
                            "scale requires an output file and optional sizes, for example: scale scale.html 10,30");
                }
                yield status(ScaleDemo.run(Path.of(options.get(0)), sizes(options.subList(1, options.size())), out));
            }
            case "timeline" -> {
                if (options.size() != 1) {
                    throw new UsageException("timeline requires one output file, for example: timeline run.html");
                }
                yield demos.timeline(options.get(0));
            }
            case "edge" -> {
                edge(options, out, context.stop());
                yield OK;
            }
            case "serve" -> {
                ServeCommand.serve(ServeOptions.parse(options), out, context.stop());
                yield OK;
            }
            default -> throw new UsageException("unknown command " + command + "; use one of " + COMMANDS);
        };
    }

    private static void edge(List<String> options, PrintStream out, CountDownLatch interrupted) {
        List<String> args = new ArrayList<>();
        options.forEach(
                option -> args.addAll(List.of(option.startsWith("--") ? option.split("=", 2) : new String[] {option})));
        ServerVersion version = null;
        int at = args.indexOf("--server-version");
        if (at >= 0) {
            args.remove(at);
            version = DeploymentOptions.parseVersion(at < args.size() ? args.remove(at) : "");
        }
        if (args.size() != 2 || !isHostAndPort(args.get(1))) {
            throw new UsageException("edge requires a directory and HOST:PORT, for example: edge box-1 127.0.0.1:6379");
        }
        EdgeCommand.serve(Path.of(args.get(0)), HostAndPort.from(args.get(1)), version, out, interrupted);
    }

    private static boolean isHostAndPort(String text) {
        return text.matches(".+:[0-9]{1,5}") && Integer.parseInt(text.substring(text.lastIndexOf(':') + 1)) <= MAX_PORT;
    }

    private static List<Integer> sizes(List<String> options) {
        if (options.isEmpty()) {
            return ScaleDemo.SIZES;
        }
        List<Integer> sizes = new ArrayList<>();
        for (String size : options.get(0).split(",")) {
            if (!size.matches("[0-9]{1,4}") || Integer.parseInt(size) < 6 || Integer.parseInt(size) > 1000) {
                throw new UsageException("size=" + size + " must be an integer from 6 to 1000");
            }
            sizes.add(Integer.valueOf(size));
        }
        return sizes;
    }

    private static void requireNoOptions(String command, List<String> options) {
        if (!options.isEmpty()) {
            throw new UsageException(command + " takes no options, but was given " + String.join(" ", options));
        }
    }

    private static int status(boolean asExpected) {
        return asExpected ? OK : UNEXPECTED;
    }
}
