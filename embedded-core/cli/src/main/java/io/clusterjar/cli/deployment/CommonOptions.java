package io.clusterjar.cli.deployment;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.clusterjar.cli.support.DurationConverter;
import io.clusterjar.cli.support.UsageException;
import io.clusterjar.frameworks.DeploymentDescription;
import io.clusterjar.frameworks.DeploymentMode;
import io.clusterjar.frameworks.RedisParameters;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The deployment flags of both {@code up} and {@code simulate}. Each field of this class and its subclasses binds to
 * the deployment option of the same name, in the order of the help text.
 */
@SuppressWarnings("UnusedVariable") // description() reads the fields through picocli.
public abstract class CommonOptions {
    /** The fields that select the topology, that the command reads itself, or that are part of another option. */
    private static final Set<String> UNBOUND =
            Set.of("standalone", "sentinel", "twemproxy", "predixy", "restartSeconds", "oldConnections");

    @Spec
    private @Nullable CommandSpec spec;

    @Option(names = "--masters", paramLabel = "N", order = 10, description = "Number of masters (default: 3).")
    private int masters = 3;

    @Option(
            names = "--replicas",
            paramLabel = "N",
            order = 11,
            description =
                    "Replicas per master (default: 1). With --standalone or --twemproxy, the default is 0, except in simulate.")
    private @Nullable Integer replicas;

    @Option(names = "--standalone", order = 12, description = "Run one master with cluster mode off.")
    boolean standalone;

    @Option(names = "--sentinels", paramLabel = "N", order = 14, description = "Number of sentinels (default: 3).")
    private int sentinels = 3;

    @Option(
            names = "--server-version",
            paramLabel = "V",
            order = 20,
            description = "Emulate redis-7.2, redis-7.4, redis-8.8, valkey-8.1 or valkey-9.1 (default: redis-7.2, or"
                    + " redis-8.8 with --modules).")
    private @Nullable String version;

    @Option(
            names = "--modules",
            paramLabel = "NAMES",
            order = 21,
            description = "Load these comma-separated modules on every node: json, search, bloom, timeseries,"
                    + " vectorset or all (default: none).")
    private List<String> modules = new ArrayList<>();

    @Option(
            names = "--config",
            paramLabel = "NAME=VALUE",
            order = 22,
            description = "Set a redis.conf parameter on every node; repeatable.")
    private List<String> config = new ArrayList<>();

    @Option(
            names = "--config-file",
            paramLabel = "FILE",
            order = 23,
            description = "Apply a redis.conf, valkey.conf or sentinel.conf; repeatable. Options take precedence.")
    private List<Path> configFile = new ArrayList<>();

    @Option(names = "--acl-file", paramLabel = "FILE", order = 24, description = "Load an ACL file on every node.")
    private @Nullable Path aclFile;

    @Option(
            names = "--initial-data",
            paramLabel = "FILE",
            order = 25,
            description = "Load an RDB, AOF or command file at the start and at each reset.")
    private @Nullable Path initialData;

    @Option(
            names = "--node-timeout",
            paramLabel = "DURATION",
            converter = DurationConverter.class,
            order = 26,
            description = "Time until an unreachable node counts as failed: cluster-node-timeout (default: 15s), or"
                    + " Sentinel's down-after-milliseconds (default: 30s).")
    private @Nullable Duration nodeTimeout;

    /** Creates the options of a cluster with three masters and one replica each. */
    protected CommonOptions() {}

    /** Returns the topology that {@code --sentinel} or a proxy selects, or else {@link DeploymentMode#CLUSTER}. */
    protected abstract DeploymentMode selectedMode();

    /** Returns the names that follow {@code --sentinel}, or an empty list for the builder's default. */
    public abstract List<String> getSentinel();

    /** Returns the topology. */
    public final DeploymentMode mode() {
        return standalone ? DeploymentMode.STANDALONE : selectedMode();
    }

    /** Returns the number of replicas per master. */
    public final int getReplicas() {
        return requireNonNullElse(replicas, defaultReplicas());
    }

    /** Returns the number of replicas per master without {@code --replicas}. */
    protected int defaultReplicas() {
        return 1;
    }

    /** Returns the Redis parameters for every node. */
    public final Map<String, String> getConfig() {
        return RedisParameters.parse("--config", config, true);
    }

    /**
     * Returns the deployment that the flags describe.
     *
     * @throws UsageException if a flag is invalid, or does not apply to the topology
     */
    public final DeploymentDescription description() {
        try {
            checkCombination();
            DeploymentDescription description = DeploymentDescription.of(mode());
            List<OptionSpec> options = new ArrayList<>(spec().options());
            options.sort(Comparator.comparingInt(OptionSpec::order));
            for (OptionSpec option : options) {
                if (option.userObject() instanceof Field field && !UNBOUND.contains(field.getName())) {
                    String name = field.getName();
                    boolean isNames = name.equals("masters") && mode() == DeploymentMode.SENTINEL;
                    description = description.with(
                            name, isNames ? "--sentinel" : option.longestName(), valueOf(name, option));
                }
            }
            description.builder(); // checks the ranges
            return description;
        } catch (IllegalArgumentException e) {
            throw new UsageException(FlagNames.in(String.valueOf(e.getMessage())));
        }
    }

    /** Returns the value of an option, or null to leave it unset. */
    protected @Nullable Object valueOf(String name, OptionSpec option) {
        return switch (name) {
            case "masters" ->
                mode() == DeploymentMode.CLUSTER ? masters : getSentinel().isEmpty() ? null : getSentinel();
            case "replicas" -> getReplicas();
            case "sentinels" -> mode() == DeploymentMode.SENTINEL ? sentinels : null;
            case "config" -> getConfig();
            default -> option.getValue();
        };
    }

    /** Rejects flags that contradict each other, and files that are missing. */
    protected void checkCombination() {
        reject(standalone && isGiven("--masters"), "--standalone runs one master; remove --masters");
        reject(
                selectedMode() == DeploymentMode.SENTINEL && (standalone || isGiven("--masters")),
                "--sentinel defines the masters; remove --masters and --standalone");
        configFile.forEach(file -> requireExists("--config-file", file));
        requireExists("--acl-file", aclFile);
        requireExists("--initial-data", initialData);
    }

    /** Rejects flags that have no effect without Sentinel. */
    public final void requireSentinelFor(String... flags) {
        for (String flag : flags) {
            reject(mode() != DeploymentMode.SENTINEL && isGiven(flag), flag + " requires --sentinel");
        }
    }

    /** Returns true if the command line contains a flag that takes a value. */
    protected final boolean isGiven(String flag) {
        return !spec().findOption(flag).originalStringValues().isEmpty();
    }

    private CommandSpec spec() {
        return requireNonNull(spec, "picocli has not parsed these options");
    }

    private static void requireExists(String flag, @Nullable Path file) {
        reject(file != null && Files.notExists(file), flag + "=" + file + " does not exist");
    }

    static void reject(boolean invalid, String message) {
        if (invalid) {
            throw new UsageException(message);
        }
    }
}
