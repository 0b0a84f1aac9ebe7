package io.clusterjar.samples;

import io.clusterjar.ServerVersion;
import io.clusterjar.Timeline;
import io.clusterjar.cli.deployment.DeploymentOptions;
import io.clusterjar.cli.support.CommandException;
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

    static final String HELP = """
            Usage: java -jar clusterjar-samples.jar COMMAND [OPTIONS]

            Commands:
              split-brain         Isolate a master with a client, count the lost writes, and write a timeline page
              failover            Crash a master under load, with healthy and with broken replication
              sentinel            Crash a master and follow the Sentinel failover step by step
              resharding          Move slots to another master while clients write
              graduate [BINARY]   Migrate a live cluster to real servers (default: redis-server)
              scale FILE [SIZES]  Plot bus traffic and failover time by cluster size (default: 10,30,100 nodes)
              timeline FILE       Simulate a split brain in virtual time and write its timeline page
              edge DIR HOST:PORT  Replicate the server at HOST:PORT into DIR, and queue events for it while offline
              serve               Run a deployment for redis-cli and other clients until interrupted

            Option of serve and edge:
              --server-version V  Emulate redis-7.2 (default), redis-7.4, redis-8.8, valkey-8.1 or valkey-9.1

            Options of serve:
              --port N            First of the consecutive node ports (default: 7000); bus ports are 10000 higher
              --masters N         Number of masters (default: 3)
              --replicas N        Replicas per master (default: 1, or 0 with --standalone or --twemproxy)
              --standalone        Run one master with cluster mode off
              --sentinel [NAMES]  Use Sentinel, with one master per comma-separated name (default: mymaster)
              --sentinels N       Number of sentinels (default: 3)
              --sentinel-port N   First of the consecutive sentinel ports (default: 26379)
              --twemproxy FILE    Run twemproxy from this nutcracker.yml, with one standalone master per server
              --predixy FILE      Run predixy from this predixy.conf in front of the nodes
              --tls               Require TLS, with generated certificates
              --config NAME=VALUE Set a redis.conf parameter on every node; repeatable
              --password P        Set requirepass and masterauth on every node
              --directory DIR     Store the nodes' files in DIR and reload them at start (default: in memory)
              --restart SECONDS   Restart a crashed node after this delay (default: never). A delay well above the
                                  15s node timeout lets a replica take over first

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
            return dispatch(List.of(args), out, interrupted);
        } catch (UsageException | CommandException e) {
            err.println("clusterjar: " + e.getMessage());
            return USAGE;
        }
    }

    private static int dispatch(List<String> args, PrintStream out, CountDownLatch interrupted) {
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
            out.print(HELP);
            return OK;
        }
        return switch (command) {
            case "split-brain" -> {
                requireNoOptions(command, options);
                yield status(SplitBrainDemo.run(Timeline.reportDirectory().resolve("split-brain.html"), out));
            }
            case "failover" -> {
                requireNoOptions(command, options);
                yield status(FailoverDemo.run(out));
            }
            case "sentinel" -> {
                requireNoOptions(command, options);
                yield status(SentinelDemo.run(out));
            }
            case "resharding" -> {
                requireNoOptions(command, options);
                yield status(ReshardingDemo.run(out));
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
                yield status(TimelineDemo.run(Path.of(options.get(0)), out));
            }
            case "edge" -> {
                edge(options, out, interrupted);
                yield OK;
            }
            case "serve" -> {
                ServeCommand.serve(ServeOptions.parse(options), out, interrupted);
                yield OK;
            }
            default -> throw new UsageException("unknown command " + command + "; use one of " + COMMANDS);
        };
    }

    private static void edge(List<String> options, PrintStream out, CountDownLatch interrupted) {
        List<String> args = new ArrayList<>(ServeOptions.split(options));
        ServerVersion version = null;
        int at = args.indexOf(ServeOptions.VERSION_OPTION);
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
