package io.clusterjar.cli.up;

import io.clusterjar.DeploymentBuilder;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.EmbeddedSentinelBuilder;
import io.clusterjar.cli.deployment.DeploymentOptions;
import io.clusterjar.cli.support.UsageException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The deployment options that {@code up} has in addition to those of the samples' {@code serve}. */
final class NodeOptions {
    @Option(
            names = "--config-file",
            paramLabel = "FILE",
            order = 22,
            description = "Apply a redis.conf, valkey.conf or sentinel.conf; repeatable. Options take precedence.")
    private List<Path> configFiles = new ArrayList<>();

    @Option(names = "--acl-file", paramLabel = "FILE", order = 23, description = "Load an ACL file on every node.")
    private @Nullable Path aclFile;

    @Option(
            names = "--initial-data",
            paramLabel = "FILE",
            order = 24,
            description = "Load an RDB, AOF or command file at the start and at each reset.")
    private @Nullable Path initialData;

    @Option(
            names = "--node-timeout",
            paramLabel = "DURATION",
            order = 25,
            description = "Time until an unreachable node counts as failed: cluster-node-timeout (default: 15s), or"
                    + " Sentinel's down-after-milliseconds (default: 30s).")
    private @Nullable Duration nodeTimeout;

    @Option(
            names = "--seed",
            paramLabel = "N",
            order = 26,
            description = "Seed of the nodes' randomness, such as their IDs (default: random).")
    private @Nullable Long seed;

    /** Rejects options that would have no effect on this kind of deployment. */
    void validate(DeploymentOptions shape) {
        if (shape.getSentinel().isEmpty() && shape.hasSentinelOptions()) {
            throw new UsageException("--sentinels and --sentinel-port require --sentinel");
        }
        if (nodeTimeout != null && !shape.isCluster() && shape.getSentinel().isEmpty()) {
            throw new UsageException("--node-timeout requires a cluster or --sentinel");
        }
        configFiles.forEach(file -> requireExists("--config-file", file));
        requireExists("--acl-file", aclFile);
        requireExists("--initial-data", initialData);
    }

    private static void requireExists(String option, @Nullable Path file) {
        if (file != null && Files.notExists(file)) {
            throw new UsageException(option + "=" + file + " does not exist");
        }
    }

    void applyTo(DeploymentBuilder<?> builder) {
        configFiles.forEach(builder::configFile);
        if (aclFile != null) {
            builder.aclFile(aclFile);
        }
        if (initialData != null) {
            builder.initialData(initialData);
        }
        if (seed != null) {
            builder.seed(seed);
        }
        if (nodeTimeout != null && builder instanceof EmbeddedClusterBuilder cluster) {
            cluster.nodeTimeout(nodeTimeout);
        }
        if (nodeTimeout != null && builder instanceof EmbeddedSentinelBuilder sentinel) {
            sentinel.downAfter(nodeTimeout);
        }
    }
}
