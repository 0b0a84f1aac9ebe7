package io.clusterjar.samples;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The command-line entry point of the samples. */
public final class Main {
    /** Exit status: the sample ended as expected. */
    static final int OK = 0;

    /** Exit status: a demo had an unexpected result. */
    static final int UNEXPECTED = 1;

    /** Exit status: the command line is invalid, or the sample could not start. */
    static final int USAGE = 2;

    private static final String COMMANDS = "graduate, scale";

    private static final String HELP = """
            Usage: java -jar clusterjar-samples.jar COMMAND [OPTIONS]

              graduate [BINARY]   Migrate a live cluster to real servers (default: redis-server)
              scale FILE [SIZES]  Plot bus traffic and failover time by cluster size (default: 10,30,100 nodes)

            Exit status: 0 on success, 1 if a demo has an unexpected result, 2 if the command line is invalid or a
            server cannot start.
            """;

    private Main() {}

    /**
     * Runs a sample.
     *
     * @param args the command and its options
     */
    public static void main(String[] args) {
        int status = run(args, System.out, System.err);
        if (status != OK) {
            System.exit(status);
        }
    }

    /** Runs a sample and returns the exit status. */
    static int run(String[] args, PrintStream out, PrintStream err) {
        try {
            return dispatch(List.of(args), out);
        } catch (UsageException e) {
            err.println("clusterjar: " + e.getMessage());
            return USAGE;
        }
    }

    private static int dispatch(List<String> args, PrintStream out) {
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
            default -> throw new UsageException("unknown command " + command + "; use one of " + COMMANDS);
        };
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

    private static int status(boolean asExpected) {
        return asExpected ? OK : UNEXPECTED;
    }
}
