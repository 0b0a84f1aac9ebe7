package io.clusterjar.junit5;

import io.clusterjar.frameworks.DeploymentMode;
import io.clusterjar.frameworks.Loggers;
import java.lang.System.Logger.Level;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;

/**
 * Finds the nearest deployment annotation: on the method, the class, its supertypes, then the enclosing classes.
 * JUnit's own search would give a standalone subclass the cluster annotation of its parent as well.
 */
final class DeploymentAnnotations {
    private static final Namespace NAMESPACE = Namespace.create(DeploymentAnnotations.class);

    private DeploymentAnnotations() {}

    /** A deployment request and the context of the class or method that declares it. */
    record Declaration(DeploymentRequest request, ExtensionContext context) {
        boolean isShared() {
            return context.getTestMethod().isEmpty() && request.lifecycle() != DeploymentLifecycle.PER_METHOD;
        }
    }

    /** Returns the nearest declaration. Each test of {@link ForEachServerVersion} declares its own copy of it. */
    static Optional<Declaration> find(ExtensionContext context) {
        return findNearest(context)
                .map(nearest -> ServerVersionTemplate.versionOf(context)
                        .map(version -> new Declaration(nearest.request().withVersion(version), context))
                        .orElse(nearest));
    }

    private static Optional<Declaration> findNearest(ExtensionContext context) {
        for (Optional<ExtensionContext> current =
                        context.getParent().isPresent() ? Optional.of(context) : Optional.empty();
                current.isPresent();
                current = current.get().getParent()) {
            ExtensionContext found = current.get();
            Optional<DeploymentRequest> request = found.getElement().flatMap(DeploymentAnnotations::findOn);
            if (request.isPresent()) {
                return Optional.of(new Declaration(request.get(), outermostOfSameElement(found)));
            }
        }
        return Optional.empty();
    }

    /** Each invocation of a class template has a nested context for the same class. Returns the outermost. */
    private static ExtensionContext outermostOfSameElement(ExtensionContext context) {
        ExtensionContext outermost = context;
        while (outermost.getTestMethod().isEmpty()
                && outermost.getParent().flatMap(ExtensionContext::getElement).equals(outermost.getElement())) {
            outermost = outermost.getParent().orElseThrow();
        }
        return outermost;
    }

    /** Warns if a life cycle method has one of our annotations, because JUnit ignores extensions there. */
    static void checkLifeCycleMethods(ExtensionContext context) {
        Class<?> testClass = context.getRequiredTestClass();
        for (Class<? extends Annotation> phase :
                List.of(BeforeAll.class, BeforeEach.class, AfterEach.class, AfterAll.class)) {
            for (Method method :
                    AnnotationSupport.findAnnotatedMethods(testClass, phase, HierarchyTraversalMode.TOP_DOWN)) {
                check(method, context);
            }
        }
    }

    private static void check(Method lifeCycleMethod, ExtensionContext context) {
        List<Annotation> found = new ArrayList<>();
        AnnotationSupport.findAnnotation(lifeCycleMethod, RedisChaos.class).ifPresent(found::add);
        collect(lifeCycleMethod, found, new HashSet<>());
        for (Annotation annotation : found) {
            String message = text(annotation) + " has no effect on " + lifeCycleMethod
                    + "; move it to a test method or the test class";
            Loggers.of("io.clusterjar.junit5").log(Level.WARNING, message);
            if (annotation instanceof RedisChaos) {
                context.getStore(NAMESPACE).put(RedisChaos.class, message);
            }
        }
    }

    /** Throws if a test would run without faults, because its only {@link RedisChaos} is on a life cycle method. */
    static void requireChaosOnTest(ExtensionContext test) {
        String message = test.getStore(NAMESPACE).get(RedisChaos.class, String.class);
        if (message != null && ChaosExtension.find(test).isEmpty()) {
            throw new ExtensionConfigurationException(message);
        }
    }

    static Optional<DeploymentRequest> findOn(AnnotatedElement element) {
        if (element instanceof Class<?> type) {
            return findOnClass(type);
        }
        if (element instanceof Method method) {
            return findDirect(method, method.getDeclaringClass().getSimpleName() + "." + method.getName() + "()");
        }
        return Optional.empty();
    }

    private static Optional<DeploymentRequest> findOnClass(Class<?> type) {
        Optional<DeploymentRequest> own = findDirect(type, type.getSimpleName());
        if (own.isPresent()) {
            return own;
        }
        for (Class<?> parent : type.getInterfaces()) {
            Optional<DeploymentRequest> inherited = findOnClass(parent);
            if (inherited.isPresent()) {
                return inherited;
            }
        }
        Class<?> parent = type.getSuperclass();
        return parent == null ? Optional.empty() : findOnClass(parent);
    }

    private static Optional<DeploymentRequest> findDirect(AnnotatedElement element, String site) {
        List<Annotation> found = new ArrayList<>();
        collect(element, found, new HashSet<>());
        if (found.size() > 1) {
            throw new ExtensionConfigurationException(site + " declares more than one deployment: "
                    + found.stream().map(DeploymentAnnotations::text).toList() + "; keep only one");
        }
        return found.isEmpty() ? Optional.empty() : Optional.of(request(found.getFirst(), site));
    }

    static DeploymentRequest request(Annotation annotation, String site) {
        if (annotation instanceof RedisCluster cluster) {
            return DeploymentRequest.of(cluster, DeploymentMode.CLUSTER, cluster.lifecycle(), site);
        }
        return annotation instanceof RedisSentinel sentinel
                ? DeploymentRequest.of(sentinel, DeploymentMode.SENTINEL, sentinel.lifecycle(), site)
                : DeploymentRequest.of(
                        annotation, DeploymentMode.STANDALONE, ((RedisStandalone) annotation).lifecycle(), site);
    }

    private static String text(Annotation annotation) {
        return "@" + annotation.annotationType().getSimpleName();
    }

    private static void collect(AnnotatedElement element, List<Annotation> found, Set<Class<?>> seen) {
        for (Annotation annotation : element.getDeclaredAnnotations()) {
            Class<? extends Annotation> type = annotation.annotationType();
            if (annotation instanceof RedisCluster
                    || annotation instanceof RedisStandalone
                    || annotation instanceof RedisSentinel) {
                found.add(annotation);
            } else if (!type.getName().startsWith("java.") && seen.add(type)) {
                collect(type, found, seen);
            }
        }
    }
}
