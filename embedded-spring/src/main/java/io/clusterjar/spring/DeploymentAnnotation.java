package io.clusterjar.spring;

import io.clusterjar.frameworks.DeclaredDeployment;
import io.clusterjar.frameworks.DeclaredNodes;
import io.clusterjar.frameworks.DeclaredSentinels;
import java.lang.annotation.Annotation;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.AnnotatedElementUtils;

/** The validated attributes of one of this package's annotations. Does not need Spring's test framework. */
record DeploymentAnnotation(DeclaredDeployment declared, ClientDefaults defaults, CleanupSettings cleanup) {
    /** A strategy that searches a class for an annotation. */
    interface Finder {
        <A extends Annotation> @Nullable A find(Class<?> owner, Class<A> type);
    }

    /** Reads the annotation of a configuration class that is known to have one. */
    static DeploymentAnnotation onConfiguration(Class<?> configuration) {
        return Objects.requireNonNull(find(configuration, AnnotatedElementUtils::findMergedAnnotation));
    }

    /**
     * Returns null if the class has no annotation.
     *
     * @throws IllegalArgumentException if it has several, or an attribute is invalid
     */
    static @Nullable DeploymentAnnotation find(Class<?> owner, Finder finder) {
        EmbeddedRedisCluster cluster = finder.find(owner, EmbeddedRedisCluster.class);
        EmbeddedRedisStandalone standalone = finder.find(owner, EmbeddedRedisStandalone.class);
        EmbeddedRedisSentinel sentinel = finder.find(owner, EmbeddedRedisSentinel.class);
        List<String> found = Stream.of(cluster, standalone, sentinel)
                .filter(Objects::nonNull)
                .map(annotation -> "@" + annotation.annotationType().getSimpleName())
                .toList();
        if (found.size() > 1) {
            throw new IllegalArgumentException(owner.getName() + " has " + String.join(" and ", found)
                    + " (declared, inherited or on an enclosing class); use only one");
        }
        if (sentinel != null) {
            return new DeploymentAnnotation(
                    validated(owner, found.get(0), () -> declared(sentinel)),
                    sentinel.clientDefaults(),
                    new CleanupSettings(sentinel.betweenTests(), sentinel.failOnFaultsLeft()));
        }
        if (cluster != null) {
            return new DeploymentAnnotation(
                    validated(owner, found.get(0), () -> declared(cluster)),
                    cluster.clientDefaults(),
                    new CleanupSettings(cluster.betweenTests(), cluster.failOnFaultsLeft()));
        }
        if (standalone != null) {
            return new DeploymentAnnotation(
                    validated(owner, found.get(0), () -> declared(standalone)),
                    standalone.clientDefaults(),
                    new CleanupSettings(standalone.betweenTests(), standalone.failOnFaultsLeft()));
        }
        return null;
    }

    private static DeclaredDeployment validated(
            Class<?> owner, String annotation, Supplier<DeclaredDeployment> reader) {
        try {
            DeclaredDeployment declared = reader.get();
            declared.validate();
            return declared;
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(annotation + " on " + owner.getName() + ": " + e.getMessage(), e);
        }
    }

    private static DeclaredDeployment declared(EmbeddedRedisCluster annotation) {
        return DeclaredDeployment.Cluster.of(
                annotation.masters(),
                annotation.replicas(),
                annotation.nodeTimeout(),
                DeclaredNodes.of(
                                annotation.minReplicasToWrite(),
                                annotation.config(),
                                annotation.password(),
                                annotation.ports())
                        .files(
                                annotation.configFile(),
                                annotation.aclFile(),
                                annotation.initialData(),
                                annotation.tlsFiles())
                        .version(annotation.version())
                        .journal(annotation.journal())
                        .tls(annotation.tls())
                        .engine(annotation.engine()),
                annotation.customizer());
    }

    private static DeclaredDeployment declared(EmbeddedRedisStandalone annotation) {
        return DeclaredDeployment.Standalone.of(
                annotation.replicas(),
                DeclaredNodes.of(
                                annotation.minReplicasToWrite(),
                                annotation.config(),
                                annotation.password(),
                                annotation.ports())
                        .files(
                                annotation.configFile(),
                                annotation.aclFile(),
                                annotation.initialData(),
                                annotation.tlsFiles())
                        .version(annotation.version())
                        .journal(annotation.journal())
                        .tls(annotation.tls())
                        .engine(annotation.engine()),
                annotation.customizer());
    }

    private static DeclaredDeployment declared(EmbeddedRedisSentinel annotation) {
        return DeclaredDeployment.Sentinels.of(
                DeclaredSentinels.of(
                        annotation.masters(),
                        annotation.replicas(),
                        annotation.sentinels(),
                        annotation.quorum(),
                        annotation.downAfter(),
                        annotation.sentinelConfig(),
                        annotation.sentinelPort()),
                DeclaredNodes.of(
                                annotation.minReplicasToWrite(),
                                annotation.config(),
                                annotation.password(),
                                annotation.ports())
                        .files(
                                annotation.configFile(),
                                annotation.aclFile(),
                                annotation.initialData(),
                                annotation.tlsFiles())
                        .version(annotation.version())
                        .journal(annotation.journal())
                        .tls(annotation.tls()),
                annotation.customizer());
    }
}
