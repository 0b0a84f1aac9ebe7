package io.clusterjar.spring;

import io.clusterjar.frameworks.AnnotationBinder;
import io.clusterjar.frameworks.DeploymentDescription;
import io.clusterjar.frameworks.DeploymentMode;
import java.lang.annotation.Annotation;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;

/** The validated attributes of one of this package's annotations. Does not need Spring's test framework. */
record DeploymentAnnotation(DeploymentDescription declared, ClientDefaults defaults, CleanupSettings cleanup) {
    private static final Map<Class<?>, DeploymentMode> MODES = Map.of(
            EmbeddedRedisCluster.class, DeploymentMode.CLUSTER,
            EmbeddedRedisStandalone.class, DeploymentMode.STANDALONE,
            EmbeddedRedisSentinel.class, DeploymentMode.SENTINEL);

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
        List<Annotation> found = findAll(owner, finder);
        List<String> names = found.stream()
                .map(annotation -> "@" + annotation.annotationType().getSimpleName())
                .toList();
        if (found.size() > 1) {
            throw new IllegalArgumentException(owner.getName() + " has " + String.join(" and ", names)
                    + " (declared, inherited or on an enclosing class); use only one");
        }
        try {
            return found.isEmpty() ? null : read(found.getFirst());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(names.getFirst() + " on " + owner.getName() + ": " + e.getMessage(), e);
        }
    }

    /** Returns the deployment annotations of a class, without validating them. */
    static List<Annotation> findAll(Class<?> owner, Finder finder) {
        return Stream.of(EmbeddedRedisCluster.class, EmbeddedRedisStandalone.class, EmbeddedRedisSentinel.class)
                .<@Nullable Annotation>map(type -> finder.find(owner, type))
                .filter(Objects::nonNull)
                .toList();
    }

    static DeploymentAnnotation read(Annotation annotation) {
        DeploymentDescription declared = AnnotationBinder.bind(
                Objects.requireNonNull(MODES.get(annotation.annotationType())),
                annotation,
                "clientDefaults",
                "betweenTests",
                "failOnFaultsLeft");
        declared.validate();
        return new DeploymentAnnotation(
                declared, (ClientDefaults) attribute(annotation, "clientDefaults"), CleanupSettings.of(annotation));
    }

    static Object attribute(Annotation annotation, String name) {
        return Objects.requireNonNull(AnnotationUtils.getValue(annotation, name), name);
    }
}
