package io.clusterjar.cli.deployment;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.clusterjar.ServerVersion;
import io.clusterjar.cli.support.UsageException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options that {@code up} and the samples' {@code serve} have in common. picocli calls the setters for {@code up},
 * and the parser of {@code serve} calls them directly. The getters apply the defaults. Call {@link #validate} first.
 */
public final class DeploymentOptions {
    /** The port of the first node, unless another is given. */
    public static final int DEFAULT_PORT = 7000;

    /** The port of the first sentinel, unless another is given. */
    public static final int DEFAULT_SENTINEL_PORT = 26379;

    /** The name of the monitored master, unless others are given. */
    public static final String DEFAULT_MASTER_NAME = "mymaster";

    /** The port number that selects free ports. */
    public static final int FREE_PORTS = 0;

    private static final int DEFAULT_MASTERS = 3;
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

    private @Nullable Integer port;
    private @Nullable Integer masters;
    private @Nullable Integer replicas;
    private boolean standalone;
    private List<String> sentinel = List.of();
    private @Nullable Integer sentinels;
    private @Nullable Integer sentinelPort;
    private @Nullable Path twemproxy;
    private @Nullable Path predixy;
    private boolean tls;
    private List<String> parameters = List.of();
    private @Nullable String password;
    private @Nullable Path directory;
    private @Nullable Integer restartSeconds;
    private @Nullable String version;

    /** Creates the options of a cluster with three masters and one replica each. */
    public DeploymentOptions() {}

    /** Sets the number of masters. */
    @Option(names = "--masters", paramLabel = "N", order = 10, description = "Number of masters (default: 3).")
    public void setMasters(int count) {
        masters = count;
    }

    /** Returns the number of masters. */
    public int getMasters() {
        return !sentinel.isEmpty() ? sentinel.size() : requireNonNullElse(masters, standalone ? 1 : DEFAULT_MASTERS);
    }

    /** Sets the number of replicas per master. */
    @Option(
            names = "--replicas",
            paramLabel = "N",
            order = 11,
            description = "Replicas per master (default: 1, or 0 with --standalone or --twemproxy).")
    public void setReplicas(int count) {
        replicas = count;
    }

    /** Returns the number of replicas per master. */
    public int getReplicas() {
        return requireNonNullElse(replicas, standalone || twemproxy != null ? 0 : 1);
    }

    /** Selects one master with cluster mode off. */
    @Option(names = "--standalone", order = 12, description = "Run one master with cluster mode off.")
    public void setStandalone(boolean enabled) {
        standalone = enabled;
    }

    /** Returns whether {@code --standalone} was given. */
    public boolean isStandalone() {
        return standalone;
    }

    /** Selects Sentinel, with one master per comma-separated name. */
    @Option(
            names = "--sentinel",
            paramLabel = "NAMES",
            arity = "0..1",
            fallbackValue = DEFAULT_MASTER_NAME,
            order = 13,
            description = "Use Sentinel, with one master per comma-separated name (default: mymaster).")
    public void setSentinel(String names) {
        sentinel = List.of(requireNonNull(names, "names").split(","));
    }

    /** Returns the names of the monitored masters, or an empty list without Sentinel. */
    public List<String> getSentinel() {
        return sentinel;
    }

    /** Sets the number of sentinels. */
    @Option(names = "--sentinels", paramLabel = "N", order = 14, description = "Number of sentinels (default: 3).")
    public void setSentinels(int count) {
        sentinels = count;
    }

    /** Returns the number of sentinels. */
    public int getSentinels() {
        return requireNonNullElse(sentinels, DEFAULT_SENTINELS);
    }

    /** Sets the {@code nutcracker.yml} of a twemproxy. */
    @Option(
            names = "--twemproxy",
            paramLabel = "FILE",
            order = 15,
            description = "Run twemproxy from this nutcracker.yml, with one standalone master per server.")
    public void setTwemproxy(Path file) {
        twemproxy = requireNonNull(file, "file");
    }

    /** Returns the {@code nutcracker.yml}, or null. */
    public @Nullable Path getTwemproxy() {
        return twemproxy;
    }

    /** Sets the {@code predixy.conf} of a predixy. */
    @Option(
            names = "--predixy",
            paramLabel = "FILE",
            order = 16,
            description = "Run predixy from this predixy.conf in front of the nodes.")
    public void setPredixy(Path file) {
        predixy = requireNonNull(file, "file");
    }

    /** Returns the {@code predixy.conf}, or null. */
    public @Nullable Path getPredixy() {
        return predixy;
    }

    /** Sets the port of the first node. */
    @Option(
            names = "--port",
            paramLabel = "N",
            order = 17,
            description = "First of the consecutive node ports, or 0 for free ports (default: 7000 if that range is"
                    + " free, otherwise free ports).")
    public void setPort(int first) {
        port = first;
    }

    /** Returns the port of the first node. */
    public int getPort() {
        return portOr(DEFAULT_PORT);
    }

    int portOr(int fallback) {
        return requireNonNullElse(port, fallback);
    }

    /** Sets the port of the first sentinel. */
    @Option(
            names = "--sentinel-port",
            paramLabel = "N",
            order = 18,
            description = "The same for the sentinels (default: 26379, or free ports with --port 0).")
    public void setSentinelPort(int first) {
        sentinelPort = first;
    }

    /** Returns the port of the first sentinel. */
    public int getSentinelPort() {
        return sentinelPortOr(DEFAULT_SENTINEL_PORT);
    }

    int sentinelPortOr(int fallback) {
        return requireNonNullElse(sentinelPort, getPort() == FREE_PORTS ? FREE_PORTS : fallback);
    }

    /** Returns whether an option was given that has an effect only with Sentinel. */
    public boolean hasSentinelOptions() {
        return sentinels != null || sentinelPort != null;
    }

    /** Sets the server version by name. */
    @Option(
            names = "--server-version",
            paramLabel = "V",
            order = 20,
            description = "Emulate redis-7.2 (default), redis-7.4, redis-8.8, valkey-8.1 or valkey-9.1.")
    public void setVersion(String name) {
        version = requireNonNull(name, "name");
    }

    /** Returns the server version, or null for the default. */
    public @Nullable ServerVersion getVersion() {
        return version == null ? null : parseVersion(version);
    }

    /** Sets the Redis parameters, each as {@code NAME=VALUE}. */
    @Option(
            names = "--config",
            paramLabel = "NAME=VALUE",
            order = 21,
            description = "Set a redis.conf parameter on every node; repeatable.")
    public void setConfig(List<String> namesAndValues) {
        parameters = List.copyOf(requireNonNull(namesAndValues, "namesAndValues"));
    }

    /** Returns the Redis parameters for every node. */
    public Map<String, String> getConfig() {
        Map<String, String> config = new LinkedHashMap<>();
        parameters.forEach(parameter -> putParameter(config, parameter));
        return Collections.unmodifiableMap(config);
    }

    /** Sets the password of every node. */
    @Option(
            names = "--password",
            paramLabel = "P",
            order = 30,
            description = "Set requirepass and masterauth on every node.")
    public void setPassword(String value) {
        password = requireNonNull(value, "value");
    }

    /** Returns the password, or null. */
    public @Nullable String getPassword() {
        return password;
    }

    /** Requires TLS from clients. */
    @Option(names = "--tls", order = 31, description = "Require TLS, with generated certificates.")
    public void setTls(boolean enabled) {
        tls = enabled;
    }

    /** Returns whether clients must use TLS. */
    public boolean isTls() {
        return tls;
    }

    /** Sets the data directory. */
    @Option(
            names = "--directory",
            paramLabel = "DIR",
            order = 32,
            description = "Store the nodes' files in DIR and reload them at start (default: in memory).")
    public void setDirectory(Path path) {
        directory = requireNonNull(path, "path");
    }

    /** Returns the data directory, or null to keep files in memory. */
    public @Nullable Path getDirectory() {
        return directory;
    }

    /** Sets the delay before a crashed node is restarted. */
    @Option(
            names = "--restart",
            paramLabel = "SECONDS",
            order = 33,
            description = "Restart a node that has been down for this long (default: never).")
    public void setRestartSeconds(int seconds) {
        restartSeconds = seconds;
    }

    /** Returns the delay before a crashed node is restarted, or null to leave it down. */
    public @Nullable Integer getRestartSeconds() {
        return restartSeconds;
    }

    /** Returns whether the options describe a cluster. */
    public boolean isCluster() {
        return !standalone && sentinel.isEmpty() && twemproxy == null;
    }

    /**
     * Checks the values and their combination. The builder checks upper limits and Redis parameters later.
     *
     * @throws UsageException if an option is invalid
     */
    public void validate() {
        requireAtLeast("--port", port, FREE_PORTS);
        requireAtLeast("--sentinel-port", sentinelPort, FREE_PORTS);
        requireAtLeast("--masters", masters, 1);
        requireAtLeast("--replicas", replicas, 0);
        requireAtLeast("--sentinels", sentinels, 1);
        requireAtLeast("--restart", restartSeconds, 1);
        getConfig();
        getVersion();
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
    }

    /**
     * Parses the value of {@code --server-version}.
     *
     * @throws UsageException if there is no such version
     */
    public static ServerVersion parseVersion(String name) {
        try {
            return ServerVersion.parse(requireNonNull(name, "name"));
        } catch (IllegalArgumentException e) {
            throw new UsageException("--server-" + e.getMessage());
        }
    }

    private static void requireAtLeast(String option, @Nullable Integer value, int min) {
        if (value != null && value < min) {
            throw new UsageException(option + "=" + value + " must be at least " + min);
        }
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
