package io.clusterjar.samples;

import io.clusterjar.ServerVersion;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.ListIterator;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The parsed options of {@code serve}.
 *
 * @param port port of the first node
 * @param masters number of masters
 * @param replicas number of replicas per master
 * @param standalone whether cluster mode is off
 * @param sentinel names of the monitored masters; empty without Sentinel
 * @param sentinels number of sentinels
 * @param sentinelPort port of the first sentinel
 * @param twemproxy path of {@code nutcracker.yml}, or null
 * @param predixy path of {@code predixy.conf}, or null
 * @param tls whether clients must use TLS
 * @param config Redis parameters for every node
 * @param password password for every node, or null
 * @param directory data directory, or null to keep files in memory
 * @param restartSeconds delay before a crashed node is restarted, or null to leave it down
 * @param version server version, or null for the default
 */
record ServeOptions(
        int port,
        int masters,
        int replicas,
        boolean standalone,
        List<String> sentinel,
        int sentinels,
        int sentinelPort,
        @Nullable Path twemproxy,
        @Nullable Path predixy,
        boolean tls,
        Map<String, String> config,
        @Nullable String password,
        @Nullable Path directory,
        @Nullable Integer restartSeconds,
        @Nullable ServerVersion version) {
    static final String VERSION_OPTION = "--server-version";
    static final int DEFAULT_PORT = 7000;
    private static final int DEFAULT_SENTINEL_PORT = 26379;
    private static final int DEFAULT_SENTINELS = 3;

    /** Parameters that must be set through a dedicated option, because it also configures the deployment. */
    private static final Map<String, String> DEDICATED_OPTIONS = Map.of(
            "port", "--port",
            "cluster-enabled", "--standalone",
            "requirepass", "--password",
            "masterauth", "--password",
            "dir", "--directory",
            "replicaof", "--replicas",
            "slaveof", "--replicas");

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

    /**
     * Parses the arguments. Accepts both {@code --name value} and {@code --name=value}. The builder validates ports and
     * Redis parameters later.
     *
     * @throws UsageException if an option is unknown, or its value is missing or invalid
     */
    static ServeOptions parse(List<String> arguments) {
        int port = DEFAULT_PORT;
        @Nullable Integer masters = null;
        @Nullable Integer replicas = null;
        boolean standalone = false;
        List<String> sentinel = List.of();
        int sentinels = DEFAULT_SENTINELS;
        int sentinelPort = DEFAULT_SENTINEL_PORT;
        @Nullable Path twemproxy = null;
        @Nullable Path predixy = null;
        boolean tls = false;
        Map<String, String> config = new LinkedHashMap<>();
        @Nullable String password = null;
        @Nullable Path directory = null;
        @Nullable Integer restartSeconds = null;
        @Nullable ServerVersion version = null;
        ListIterator<String> args = split(arguments).listIterator();
        while (args.hasNext()) {
            String option = args.next();
            switch (option) {
                case "--port" -> port = number(option, args, 1);
                case "--masters" -> masters = number(option, args, 1);
                case "--replicas" -> replicas = number(option, args, 0);
                case "--standalone" -> standalone = true;
                case "--sentinel" -> sentinel = names(args);
                case "--sentinels" -> sentinels = number(option, args, 1);
                case "--sentinel-port" -> sentinelPort = number(option, args, 1);
                case "--twemproxy" -> twemproxy = Path.of(value(option, args));
                case "--predixy" -> predixy = Path.of(value(option, args));
                case "--tls" -> tls = true;
                case "--config" -> putParameter(config, value(option, args));
                case "--password" -> password = value(option, args);
                case "--directory" -> directory = Path.of(value(option, args));
                case "--restart" -> restartSeconds = number(option, args, 1);
                case VERSION_OPTION -> version = version(value(option, args));
                default ->
                    throw new UsageException(
                            "serve has no option " + option + "; valid options: " + String.join(", ", OPTIONS));
            }
        }
        if (standalone && masters != null) {
            throw new UsageException("--standalone runs one master; remove --masters");
        }
        if (!sentinel.isEmpty() && (standalone || masters != null)) {
            throw new UsageException("--sentinel defines the masters; remove --masters and --standalone");
        }
        if (twemproxy != null && (standalone || masters != null || !sentinel.isEmpty() || predixy != null)) {
            throw new UsageException("--twemproxy takes the masters from its file; remove "
                    + "--masters, --standalone, --sentinel and --predixy");
        }
        if (tls && (twemproxy != null || predixy != null)) {
            throw new UsageException("--tls cannot be combined with --twemproxy or --predixy");
        }
        return new ServeOptions(
                port,
                !sentinel.isEmpty() ? sentinel.size() : masters != null ? masters : standalone ? 1 : 3,
                replicas != null ? replicas : standalone || twemproxy != null ? 0 : 1,
                standalone,
                sentinel,
                sentinels,
                sentinelPort,
                twemproxy,
                predixy,
                tls,
                config,
                password,
                directory,
                restartSeconds,
                version);
    }

    static ServerVersion version(String name) {
        try {
            return ServerVersion.parse(name);
        } catch (IllegalArgumentException e) {
            throw new UsageException("--server-" + e.getMessage());
        }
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
    private static List<String> names(ListIterator<String> args) {
        if (args.hasNext()) {
            String value = args.next();
            if (!value.startsWith("--")) {
                return List.of(value.split(","));
            }
            args.previous();
        }
        return List.of("mymaster");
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

    private static void putParameter(Map<String, String> config, String parameter) {
        int equals = parameter.indexOf('=');
        if (equals < 1) {
            throw new UsageException("--config=" + parameter + " must have the form NAME=VALUE");
        }
        String name = parameter.substring(0, equals).toLowerCase(Locale.ROOT);
        String option = DEDICATED_OPTIONS.get(name);
        if (option != null) {
            throw new UsageException("--config=" + parameter + " is not supported; use " + option);
        }
        String value = parameter.substring(equals + 1);
        boolean repeatable = name.equals("user") || name.equals("rename-command"); // repeatable in redis.conf
        config.merge(name, value, (before, last) -> repeatable ? before + "\n" + last : last);
    }
}
