package io.clusterjar.spring;

import io.clusterjar.internal.integration.DeclaredDeployment;
import io.clusterjar.internal.integration.DeclaredNodes;
import io.clusterjar.internal.integration.DeclaredSentinels;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.TestContextAnnotationUtils;

/** Finds this package's annotations on test classes. Registered in {@code META-INF/spring.factories}. */
final class DeploymentContextCustomizerFactory implements ContextCustomizerFactory {
    @Override
    public @Nullable ContextCustomizer createContextCustomizer(
            Class<?> testClass, List<ContextConfigurationAttributes> configAttributes) {
        EmbeddedRedisCluster cluster =
                TestContextAnnotationUtils.findMergedAnnotation(testClass, EmbeddedRedisCluster.class);
        EmbeddedRedisStandalone standalone =
                TestContextAnnotationUtils.findMergedAnnotation(testClass, EmbeddedRedisStandalone.class);
        EmbeddedRedisSentinel sentinel =
                TestContextAnnotationUtils.findMergedAnnotation(testClass, EmbeddedRedisSentinel.class);
        List<String> found = Stream.of(cluster, standalone, sentinel)
                .filter(Objects::nonNull)
                .map(annotation -> "@" + annotation.annotationType().getSimpleName())
                .toList();
        if (found.size() > 1) {
            throw new IllegalArgumentException(testClass.getName() + " has " + String.join(" and ", found)
                    + " (declared, inherited or on an enclosing class); use only one");
        }
        if (sentinel != null) {
            return customizer(testClass, "@EmbeddedRedisSentinel", () -> declared(sentinel), sentinel.clientDefaults());
        }
        if (cluster != null) {
            return customizer(testClass, "@EmbeddedRedisCluster", () -> declared(cluster), cluster.clientDefaults());
        }
        if (standalone != null) {
            return customizer(
                    testClass, "@EmbeddedRedisStandalone", () -> declared(standalone), standalone.clientDefaults());
        }
        return null;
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
                        .version(annotation.version())
                        .journal(annotation.journal())
                        .tls(annotation.tls()),
                annotation.customizer());
    }

    private static ContextCustomizer customizer(
            Class<?> testClass, String annotation, Supplier<DeclaredDeployment> reader, ClientDefaults defaults) {
        try {
            DeclaredDeployment declared = reader.get();
            declared.validate();
            DeploymentPreloader.INSTANCE.preload(declared);
            return new DeploymentContextCustomizer(declared, defaults);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(annotation + " on " + testClass.getName() + ": " + e.getMessage(), e);
        }
    }
}
