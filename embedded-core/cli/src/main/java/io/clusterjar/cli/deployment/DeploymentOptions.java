package io.clusterjar.cli.deployment;

import io.clusterjar.OldConnections;
import io.clusterjar.cli.support.DurationConverter;
import io.clusterjar.frameworks.DeploymentMode;
import io.clusterjar.frameworks.FailoverArguments;
import io.clusterjar.frameworks.RedisParameters;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** The flags of a deployment that runs in real time, as in {@code up}. */
@SuppressWarnings("UnusedVariable") // description() reads the fields through picocli.
public final class DeploymentOptions extends CommonOptions {
    /** The port of the first node, unless another is given. */
    public static final int DEFAULT_PORT = 7000;

    /** The port of the first sentinel, unless another is given. */
    public static final int DEFAULT_SENTINEL_PORT = 26379;

    /** The port number that selects free ports. */
    static final int FREE_PORTS = 0;

    /** Parameters that must be set through a dedicated option, because it also configures the deployment. */
    private static final Map<String, String> DEDICATED_OPTIONS = Map.of(
            "port", "--port",
            "cluster-enabled", "--standalone",
            "requirepass", "--password",
            "masterauth", "--password",
            "dir", "--directory",
            "replicaof", "--replicas",
            "slaveof", "--replicas");

    @Option(
            names = "--sentinel",
            paramLabel = "NAMES",
            arity = "0..1",
            order = 13,
            description = "Use Sentinel, with one master per comma-separated name (default: those of a sentinel.conf in"
                    + " --config-file, or else mymaster).")
    private @Nullable String sentinel;

    @Option(
            names = "--twemproxy",
            paramLabel = "FILE",
            order = 15,
            description = "Run twemproxy from this nutcracker.yml, with one standalone master per server.")
    @Nullable
    Path twemproxy;

    @Option(
            names = "--predixy",
            paramLabel = "FILE",
            order = 16,
            description = "Run predixy from this predixy.conf in front of the nodes.")
    @Nullable
    Path predixy;

    @Option(
            names = "--port",
            paramLabel = "N",
            order = 17,
            description = "First of the consecutive node ports, or 0 for free ports (default: 7000 if that range is"
                    + " free, otherwise free ports).")
    private int port = DEFAULT_PORT;

    @Option(
            names = "--sentinel-port",
            paramLabel = "N",
            order = 18,
            description = "The same for the sentinels (default: 26379, or free ports with --port 0).")
    private int sentinelPort = DEFAULT_SENTINEL_PORT;

    @Option(
            names = "--sentinel-config",
            paramLabel = "NAME=VALUE",
            order = 19,
            description = "Set a sentinel.conf option or parameter on every sentinel; repeatable.")
    private List<String> sentinelConfig = new ArrayList<>();

    @Option(
            names = "--seed",
            paramLabel = "N",
            order = 27,
            description = "Seed of the nodes' randomness, such as their IDs (default: random).")
    private @Nullable Long seed;

    @Option(
            names = "--password",
            paramLabel = "P",
            order = 30,
            description = "Set requirepass and masterauth on every node.")
    private @Nullable String password;

    @Option(names = "--tls", order = 31, description = "Require TLS, with generated certificates.")
    private boolean tls;

    @Option(
            names = "--directory",
            paramLabel = "DIR",
            order = 32,
            description = "Store the nodes' files in DIR and reload them at start (default: in memory).")
    private @Nullable Path directory;

    @Option(
            names = "--restart",
            paramLabel = "SECONDS",
            order = 33,
            description = "Restart a node that has been down for this long (default: never).")
    private @Nullable Integer restartSeconds;

    @Option(
            names = "--stable-endpoints",
            paramLabel = "LAG",
            converter = DurationConverter.class,
            order = 34,
            description = "Open a managed service's endpoints on free ports: primary and reader, or a cluster's"
                    + " configuration endpoint. They follow the nodes after LAG, such as 5s.")
    private @Nullable Duration stableEndpoints;

    @Option(
            names = "--managed-failover",
            paramLabel = "DURATION",
            converter = DurationConverter.class,
            order = 35,
            description = "With --standalone and --replicas: replace a master that is unavailable for this long."
                    + " Also opens the endpoints, by default without lag.")
    private @Nullable Duration managedFailover;

    @Option(
            names = "--old-connections",
            paramLabel = "MODE",
            converter = OldConnectionsNames.class,
            completionCandidates = OldConnectionsNames.class,
            order = 36,
            description = "What a managed failover does with connections to the old master:"
                    + " ${COMPLETION-CANDIDATES} (default: keep).")
    private OldConnections oldConnections = OldConnections.KEEP;

    /** Creates the options of a cluster with three masters and one replica each. */
    public DeploymentOptions() {}

    /** Returns the names of the monitored masters, or an empty list if {@code --sentinel} names none. */
    @Override
    public List<String> getSentinel() {
        return sentinel == null || sentinel.isEmpty() ? List.of() : List.of(sentinel.split(","));
    }

    /** Returns the delay before a crashed node is restarted, or null to leave it down. */
    public @Nullable Integer getRestartSeconds() {
        return restartSeconds;
    }

    @Override
    protected DeploymentMode selectedMode() {
        return sentinel != null
                ? DeploymentMode.SENTINEL
                : twemproxy != null ? DeploymentMode.STANDALONE : DeploymentMode.CLUSTER;
    }

    @Override
    protected int defaultReplicas() {
        return mode() == DeploymentMode.STANDALONE ? 0 : 1;
    }

    @Override
    protected @Nullable Object valueOf(String name, OptionSpec option) {
        return switch (name) {
            case "port" -> portOr(DEFAULT_PORT);
            case "sentinelPort" -> sentinelPortOr(DEFAULT_SENTINEL_PORT);
            case "sentinelConfig" ->
                sentinelConfig.isEmpty() ? null : RedisParameters.parse("--sentinel-config", sentinelConfig, true);
            case "managedFailover" ->
                managedFailover == null ? null : new FailoverArguments(managedFailover, oldConnections);
            default -> super.valueOf(name, option);
        };
    }

    /** Returns the port of the first node, or null for free ports. */
    @Nullable
    Integer portOr(int fallback) {
        int first = isGiven("--port") ? port : fallback;
        return first == FREE_PORTS ? null : first;
    }

    /** Returns the port of the first sentinel, or null for free ports and without Sentinel. */
    @Nullable
    Integer sentinelPortOr(int fallback) {
        int first = isGiven("--sentinel-port") ? sentinelPort : port == FREE_PORTS ? FREE_PORTS : fallback;
        return first == FREE_PORTS || sentinel == null ? null : first;
    }

    @Override
    protected void checkCombination() {
        reject(port < FREE_PORTS, "--port=" + port + " must be at least 0");
        reject(sentinelPort < FREE_PORTS, "--sentinel-port=" + sentinelPort + " must be at least 0");
        reject(restartSeconds != null && restartSeconds < 1, "--restart=" + restartSeconds + " must be at least 1");
        getConfig().forEach(this::checkParameter);
        super.checkCombination();
        requireSentinelFor("--sentinel-config");
        reject(
                twemproxy != null && (standalone || isGiven("--masters") || sentinel != null || predixy != null),
                "--twemproxy takes the masters from its file; remove --masters, --standalone, --sentinel and --predixy");
        reject(
                managedFailover == null && isGiven("--old-connections"),
                "--old-connections requires --managed-failover");
        reject(
                managedFailover != null && mode() == DeploymentMode.STANDALONE && getReplicas() == 0,
                "--managed-failover needs a replica to promote; add --replicas 1");
        reject(tls && (twemproxy != null || predixy != null), "--tls cannot be combined with --twemproxy or --predixy");
    }

    /** With files, a single secret may be what production passes on its command line. */
    private void checkParameter(String name, String value) {
        String flag = DEDICATED_OPTIONS.get(name);
        boolean isSecret = "--password".equals(flag);
        reject(
                flag != null && !(isSecret && (isGiven("--config-file") || isGiven("--acl-file"))),
                "--config=" + name + "=" + (isSecret ? "***" : value) + " is not supported; use " + flag);
    }
}
