package io.clusterjar.spring;

import io.clusterjar.integration.DeclaredDeployment;
import io.clusterjar.integration.DeclaredNodes;
import io.clusterjar.integration.DeclaredSentinels;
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

    private static DeclaredDeployment declared(EmbeddedRedisCluster wanted) {
        return DeclaredDeployment.Cluster.of(
                wanted.masters(),
                wanted.replicas(),
                wanted.nodeTimeout(),
                DeclaredNodes.of(wanted.minReplicasToWrite(), wanted.config(), wanted.password(), wanted.ports())
                        .journal(wanted.journal())
                        .tls(wanted.tls())
                        .engine(wanted.engine()),
                wanted.customizer());
    }

    private static DeclaredDeployment declared(EmbeddedRedisStandalone wanted) {
        return DeclaredDeployment.Standalone.of(
                wanted.replicas(),
                DeclaredNodes.of(wanted.minReplicasToWrite(), wanted.config(), wanted.password(), wanted.ports())
                        .journal(wanted.journal())
                        .tls(wanted.tls())
                        .engine(wanted.engine()),
                wanted.customizer());
    }

    private static DeclaredDeployment declared(EmbeddedRedisSentinel wanted) {
        return DeclaredDeployment.Sentinels.of(
                DeclaredSentinels.of(
                        wanted.masters(),
                        wanted.replicas(),
                        wanted.sentinels(),
                        wanted.quorum(),
                        wanted.downAfter(),
                        wanted.sentinelConfig(),
                        wanted.sentinelPort()),
                DeclaredNodes.of(wanted.minReplicasToWrite(), wanted.config(), wanted.password(), wanted.ports())
                        .journal(wanted.journal())
                        .tls(wanted.tls()),
                wanted.customizer());
    }

    private static ContextCustomizer customizer(
            Class<?> testClass, String annotation, Supplier<DeclaredDeployment> reading, ClientDefaults defaults) {
        try {
            DeclaredDeployment declared = reading.get();
            declared.check();
            HeadStart.OF_THE_JVM.give(declared);
            return new DeploymentContextCustomizer(declared, defaults);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(annotation + " on " + testClass.getName() + ": " + e.getMessage(), e);
        }
    }
}
