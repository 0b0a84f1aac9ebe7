package io.clusterjar.cli.simulate;

import io.clusterjar.DeploymentBuilder;
import io.clusterjar.DeploymentSpec;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.EmbeddedSentinelBuilder;
import io.clusterjar.ServerVersion;
import io.clusterjar.cli.support.Text;
import io.clusterjar.cli.support.UsageException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that describe the simulated deployment. */
final class ShapeOptions {
    private static final int DEFAULT_MASTERS = 3;

    @Option(names = "--masters", paramLabel = "N", description = "Masters of the cluster (default: 3).")
    private @Nullable Integer masters;

    @Option(names = "--replicas", paramLabel = "N", description = "Replicas per master (default: 1).")
    private int replicas = 1;

    @Option(names = "--standalone", description = "Simulate one master without cluster mode.")
    private boolean standalone;

    @Option(names = "--sentinel", description = "Simulate one master that sentinels monitor.")
    private boolean sentinel;

    @Option(names = "--sentinels", paramLabel = "N", description = "Sentinels, with --sentinel (default: 3).")
    private @Nullable Integer sentinels;

    @Option(
            names = "--node-timeout",
            paramLabel = "DURATION",
            description = "cluster-node-timeout, or down-after-milliseconds with --sentinel.")
    private @Nullable Duration nodeTimeout;

    @Option(names = "--server-version", paramLabel = "VERSION", description = "The version, such as valkey-8.1.")
    private @Nullable String version;

    @Option(names = "--config-file", paramLabel = "FILE", description = "A redis.conf for every node.")
    private @Nullable Path configFile;

    @Option(names = "--config", paramLabel = "NAME=VALUE", description = "A parameter for every node. Repeatable.")
    private Map<String, String> config = new LinkedHashMap<>();

    DeploymentSpec spec(boolean recordRequests) {
        DeploymentBuilder<?> builder = builder();
        if (version != null) {
            builder.version(ServerVersion.parse(version));
        }
        if (configFile != null) {
            builder.configFile(configFile);
        }
        builder.config(config);
        builder.recordRequests(recordRequests);
        return builder.spec();
    }

    private DeploymentBuilder<?> builder() {
        reject(standalone && sentinel, "--standalone cannot be combined with --sentinel");
        reject(masters != null && (standalone || sentinel), "--masters applies only to a cluster");
        reject(sentinels != null && !sentinel, "--sentinels requires --sentinel");
        reject(nodeTimeout != null && standalone, "--node-timeout does not apply to --standalone");
        if (standalone) {
            return EmbeddedRedis.builder().replicas(replicas);
        }
        if (sentinel) {
            EmbeddedSentinelBuilder builder = EmbeddedSentinel.builder().replicas(replicas);
            if (sentinels != null) {
                builder.sentinels(sentinels);
            }
            return nodeTimeout == null ? builder : builder.downAfter(nodeTimeout);
        }
        EmbeddedClusterBuilder builder = EmbeddedCluster.builder()
                .masters(masters == null ? DEFAULT_MASTERS : masters)
                .replicas(replicas);
        return nodeTimeout == null ? builder : builder.nodeTimeout(nodeTimeout);
    }

    private static void reject(boolean invalid, String message) {
        if (invalid) {
            throw new UsageException(message);
        }
    }

    /** Returns a phrase such as {@code redis-7.2 cluster, 3 masters with 1 replica each}. */
    static String describe(DeploymentSpec spec) {
        String replicas = Text.count(spec.replicasPerMaster(), "replica");
        if (spec.isCluster()) {
            return spec.version().id() + " cluster, " + Text.count(spec.masters(), "master") + " with " + replicas
                    + " each";
        }
        return spec.version().id() + ", 1 master with " + replicas
                + (spec.sentinels() > 0 ? " and " + Text.count(spec.sentinels(), "sentinel") : "");
    }
}
