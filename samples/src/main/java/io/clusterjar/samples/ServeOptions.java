package io.clusterjar.samples;

import io.clusterjar.cli.deployment.DeploymentOptions;
import io.clusterjar.cli.support.UsageException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.ListIterator;

/** Parses the options of {@code serve}. Its released syntax and messages differ from those of picocli. */
final class ServeOptions {
    static final String VERSION_OPTION = "--server-version";

    private static final List<String> OPTIONS = List.of(
            "--port",
            "--masters",
            "--replicas",
            "--standalone",
            "--sentinel",
            "--sentinels",
            "--sentinel-port",
            "--twemproxy",
            "--predixy",
            "--tls",
            "--config",
            "--password",
            "--directory",
            "--restart",
            VERSION_OPTION);

    private ServeOptions() {}

    /**
     * Parses the arguments. Accepts both {@code --name value} and {@code --name=value}. The builder validates ports and
     * Redis parameters later.
     *
     * @throws UsageException if an option is unknown, or its value is missing or invalid
     */
    static DeploymentOptions parse(List<String> arguments) {
        DeploymentOptions options = new DeploymentOptions();
        List<String> parameters = new ArrayList<>();
        ListIterator<String> args = split(arguments).listIterator();
        while (args.hasNext()) {
            String option = args.next();
            switch (option) {
                case "--port" -> options.setPort(number(option, args, 1));
                case "--masters" -> options.setMasters(number(option, args, 1));
                case "--replicas" -> options.setReplicas(number(option, args, 0));
                case "--standalone" -> options.setStandalone(true);
                case "--sentinel" -> options.setSentinel(names(args));
                case "--sentinels" -> options.setSentinels(number(option, args, 1));
                case "--sentinel-port" -> options.setSentinelPort(number(option, args, 1));
                case "--twemproxy" -> options.setTwemproxy(Path.of(value(option, args)));
                case "--predixy" -> options.setPredixy(Path.of(value(option, args)));
                case "--tls" -> options.setTls(true);
                case "--config" -> parameters.add(value(option, args));
                case "--password" -> options.setPassword(value(option, args));
                case "--directory" -> options.setDirectory(Path.of(value(option, args)));
                case "--restart" -> options.setRestartSeconds(number(option, args, 1));
                case VERSION_OPTION -> options.setVersion(value(option, args));
                default ->
                    throw new UsageException(
                            "serve has no option " + option + "; valid options: " + String.join(", ", OPTIONS));
            }
        }
        options.setConfig(parameters);
        options.validate();
        return options;
    }

    /** Splits each {@code --name=value} into two arguments. */
    static List<String> split(List<String> arguments) {
        List<String> args = new ArrayList<>();
        for (String argument : arguments) {
            int equals = argument.indexOf('=');
            if (argument.startsWith("--standalone=") || argument.startsWith("--tls=")) {
                throw new UsageException(argument.substring(0, equals) + " takes no value");
            }
            if (argument.startsWith("--") && equals > 0) {
                args.add(argument.substring(0, equals));
                args.add(argument.substring(equals + 1));
            } else {
                args.add(argument);
            }
        }
        return args;
    }

    /** Reads the optional master names after {@code --sentinel}. */
    private static String names(ListIterator<String> args) {
        if (args.hasNext()) {
            String value = args.next();
            if (!value.startsWith("--")) {
                return value;
            }
            args.previous();
        }
        return DeploymentOptions.DEFAULT_MASTER_NAME;
    }

    private static String value(String option, Iterator<String> args) {
        if (!args.hasNext()) {
            throw new UsageException(option + " requires a value");
        }
        return args.next();
    }

    private static int number(String option, Iterator<String> args, int min) {
        String value = value(option, args);
        int number;
        try {
            number = Integer.parseInt(value);
        } catch (NumberFormatException e) {
            throw new UsageException(option + "=" + value + " must be an integer");
        }
        if (number < min) {
            throw new UsageException(option + "=" + value + " must be at least " + min);
        }
        return number;
    }
}
