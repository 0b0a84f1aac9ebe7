package io.clusterjar.frameworks;

import static io.clusterjar.frameworks.DeploymentMode.CLUSTER;
import static io.clusterjar.frameworks.DeploymentMode.SENTINEL;
import static io.clusterjar.frameworks.DeploymentMode.STANDALONE;
import static io.clusterjar.frameworks.OptionType.DURATION;
import static io.clusterjar.frameworks.OptionType.ENGINE;
import static io.clusterjar.frameworks.OptionType.FAILOVER;
import static io.clusterjar.frameworks.OptionType.FILES;
import static io.clusterjar.frameworks.OptionType.FLAG;
import static io.clusterjar.frameworks.OptionType.INT;
import static io.clusterjar.frameworks.OptionType.INTS;
import static io.clusterjar.frameworks.OptionType.LONG;
import static io.clusterjar.frameworks.OptionType.MODULES;
import static io.clusterjar.frameworks.OptionType.NAMES;
import static io.clusterjar.frameworks.OptionType.PARAMETERS;
import static io.clusterjar.frameworks.OptionType.PATH;
import static io.clusterjar.frameworks.OptionType.TEXT;
import static io.clusterjar.frameworks.OptionType.VERSION;

import io.clusterjar.DeploymentBuilder;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.EmbeddedSentinelBuilder;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * An option that annotations, Spring properties and command-line flags bind to by name. The builder has its default and
 * checks its range. To add an option, add a row to {@link #ALL} and declare an attribute, a property or a flag of that
 * name.
 *
 * @param mode the topology that the row applies to, or null for all
 */
record DeploymentOption<T>(
        String name, OptionType<T> type, @Nullable DeploymentMode mode, BiConsumer<DeploymentBuilder<?>, T> setter) {
    /** Annotation attributes apply in this order, so {@code masterauth} in {@code config} overrides the password. */
    static final List<DeploymentOption<?>> ALL = List.of(
            cluster("masters", INT, EmbeddedClusterBuilder::masters),
            cluster("replicas", INT, EmbeddedClusterBuilder::replicas),
            standalone("masters", INT, EmbeddedRedisBuilder::masters),
            standalone("replicas", INT, EmbeddedRedisBuilder::replicas),
            sentinel("masters", NAMES, (builder, names) -> builder.masters(names.toArray(new String[0]))),
            sentinel("replicas", INT, EmbeddedSentinelBuilder::replicas),
            sentinel("sentinels", INT, EmbeddedSentinelBuilder::sentinels),
            sentinel("quorum", INT, EmbeddedSentinelBuilder::quorum),
            sentinel("sentinelPort", INT, EmbeddedSentinelBuilder::sentinelPort),
            sentinel("sentinelConfig", PARAMETERS, (builder, values) -> values.forEach(builder::sentinelConfig)),
            common("minReplicasToWrite", INT, DeploymentBuilder::minReplicasToWrite),
            common("password", TEXT, DeploymentBuilder::password),
            common("config", PARAMETERS, DeploymentBuilder::config),
            common("configFile", FILES, (builder, files) -> files.forEach(builder::configFile)),
            common("aclFile", FILES, (builder, files) -> files.forEach(builder::aclFile)),
            common("initialData", FILES, (builder, files) -> files.forEach(builder::initialData)),
            common("tlsFiles", FILES, DeploymentOption::setTlsFiles),
            common("tls", FLAG, (builder, _) -> builder.tls()),
            common("journal", FLAG, DeploymentBuilder::journal),
            common("engine", ENGINE, DeploymentBuilder::engine),
            common("version", VERSION, DeploymentBuilder::version),
            common("modules", MODULES, (builder, modules) -> modules.forEach(builder::modules)),
            common("port", INT, DeploymentBuilder::port),
            common("ports", INTS, DeploymentOption::setPorts),
            common("directory", PATH, DeploymentBuilder::directory),
            common("seed", LONG, DeploymentBuilder::seed),
            cluster("stableEndpoints", DURATION, EmbeddedClusterBuilder::stableEndpoints),
            standalone("stableEndpoints", DURATION, EmbeddedRedisBuilder::stableEndpoints),
            standalone(
                    "managedFailover",
                    FAILOVER,
                    (builder, value) -> builder.managedFailover(value.detectionTime(), value.oldConnections())),
            cluster("nodeTimeout", DURATION, EmbeddedClusterBuilder::nodeTimeout),
            sentinel("nodeTimeout", DURATION, EmbeddedSentinelBuilder::downAfter),
            sentinel("downAfter", DURATION, EmbeddedSentinelBuilder::downAfter));

    static Optional<DeploymentOption<?>> find(String name, DeploymentMode mode) {
        for (DeploymentOption<?> option : ALL) {
            if (option.name.equals(name) && (option.mode == null || option.mode == mode)) {
                return Optional.of(option);
            }
        }
        return Optional.empty();
    }

    private static <T> DeploymentOption<T> common(
            String name, OptionType<T> type, BiConsumer<DeploymentBuilder<?>, T> setter) {
        return new DeploymentOption<>(name, type, null, setter);
    }

    private static <T> DeploymentOption<T> cluster(
            String name, OptionType<T> type, BiConsumer<EmbeddedClusterBuilder, T> setter) {
        return new DeploymentOption<>(
                name, type, CLUSTER, (b, value) -> setter.accept((EmbeddedClusterBuilder) b, value));
    }

    private static <T> DeploymentOption<T> standalone(
            String name, OptionType<T> type, BiConsumer<EmbeddedRedisBuilder, T> setter) {
        return new DeploymentOption<>(
                name, type, STANDALONE, (b, value) -> setter.accept((EmbeddedRedisBuilder) b, value));
    }

    private static <T> DeploymentOption<T> sentinel(
            String name, OptionType<T> type, BiConsumer<EmbeddedSentinelBuilder, T> setter) {
        return new DeploymentOption<>(
                name, type, SENTINEL, (b, value) -> setter.accept((EmbeddedSentinelBuilder) b, value));
    }

    private static void setTlsFiles(DeploymentBuilder<?> builder, List<String> files) {
        if (files.size() != 3) {
            throw new IllegalArgumentException(
                    "tlsFiles=" + files + " must name three files: the certificate, its key and the CA certificate");
        }
        builder.tls(files.get(0), files.get(1), files.get(2));
    }

    /** A single port is the first of consecutive ports. */
    private static void setPorts(DeploymentBuilder<?> builder, List<Integer> ports) {
        if (ports.size() == 1) {
            builder.port(ports.getFirst());
        } else {
            builder.ports(ports.stream().mapToInt(Integer::intValue).toArray());
        }
    }
}
