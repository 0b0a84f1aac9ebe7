package io.clusterjar.junit5;

import io.clusterjar.frameworks.DefaultRecording;
import io.clusterjar.frameworks.DeploymentMode;
import io.clusterjar.frameworks.Loggers;
import java.lang.System.Logger.Level;
import java.lang.reflect.AnnotatedElement;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/**
 * The warning for a Spring test whose application does not use the deployment of a JUnit annotation. An application
 * can reach a deployment in many ways, so any sign of a connection suppresses it. A later test can give that sign, and
 * the warning is therefore logged when JUnit closes the top-level class. Thread-safe.
 */
@SuppressWarnings("deprecation") // JUnit before 5.13 closes only a CloseableResource.
final class SpringWarning implements ExtensionContext.Store.CloseableResource, AutoCloseable {
    private static final Namespace NAMESPACE = Namespace.create(SpringWarning.class);
    private static final String LOGGER = "io.clusterjar.junit5";
    private static final String INJECTED_CLIENT = "injected client";

    private List<String> lines = List.of();
    private boolean mayBeConnected;

    /** The context of the last test that has set the lines. */
    private @Nullable SpringContext unconnected;

    static void onClientInjected(ExtensionContext context) {
        context.getStore(NAMESPACE).put(INJECTED_CLIENT, true);
    }

    /** Examines a test that has passed or failed. Returns the lines for its failure report, or none. */
    static List<String> check(ExtensionContext test, boolean failed) {
        SpringContext spring = SpringContext.of(test);
        if (spring == null || SimulatedClusterExtension.isSimulated(test)) {
            return List.of();
        }
        try {
            return DeploymentAnnotations.find(test)
                    .flatMap(declared -> DeploymentStore.running(test, declared))
                    .map(holder -> ofTopLevelClass(test).update(test, failed, spring, holder))
                    .orElse(List.of());
        } catch (RuntimeException | LinkageError e) { // An unknown version of Spring must not fail the test.
            Loggers.of(LOGGER).log(Level.DEBUG, "Cannot check whether Spring uses the deployment", e);
            return List.of();
        }
    }

    private static SpringWarning ofTopLevelClass(ExtensionContext context) {
        ExtensionContext parent = parent(context);
        return parent != null && parent.getTestClass().isPresent()
                ? ofTopLevelClass(parent)
                : DeploymentStore.getOrCompute(context, "Spring warning", SpringWarning.class, SpringWarning::new);
    }

    private synchronized List<String> update(
            ExtensionContext test, boolean failed, SpringContext spring, DeploymentHolder holder) {
        // A test that looks for the application's writes with an injected client fails, despite its requests.
        boolean requestsCount = !failed || test.getStore(NAMESPACE).get(INJECTED_CLIENT) == null;
        mayBeConnected = mayBeConnected
                || holder.mayBeKnownOutsideTests()
                || hasSeveralDeployments(test)
                || (requestsCount && DefaultRecording.mayHaveSocketRequests(holder.deployment()));
        if (mayBeConnected || !spring.usesOnlyOtherServers(holder.deployment())) {
            return List.of();
        }
        unconnected = spring;
        lines = List.of(
                DeploymentAnnotations.find(test).orElseThrow().request()
                        + " does not configure Spring, so the application uses another Redis server.",
                "Replace it with " + springAnnotation(holder) + " of clusterjar-spring on the test class.");
        return lines;
    }

    private static String springAnnotation(DeploymentHolder holder) {
        return switch (DeploymentMode.of(holder.deployment())) {
            case CLUSTER -> "@EmbeddedRedisCluster";
            case STANDALONE -> "@EmbeddedRedisStandalone";
            case SENTINEL -> "@EmbeddedRedisSentinel";
        };
    }

    private static boolean hasSeveralDeployments(ExtensionContext test) {
        Set<AnnotatedElement> annotated = new HashSet<>();
        for (ExtensionContext context = test; context != null; context = parent(context)) {
            context.getElement()
                    .filter(element -> DeploymentAnnotations.findOn(element).isPresent())
                    .ifPresent(annotated::add);
        }
        return annotated.size() > 1 || !Registrations.active(test).isEmpty();
    }

    private static @Nullable ExtensionContext parent(ExtensionContext context) {
        return context.getParent().orElse(null);
    }

    @Override
    public synchronized void close() {
        if (mayBeConnected || unconnected == null) {
            return;
        }
        String message = String.join(" ", lines);
        try {
            unconnected.warn(LOGGER, message);
        } catch (ReflectiveOperationException | RuntimeException e) {
            Loggers.of(LOGGER).log(Level.WARNING, message, e);
        }
    }
}
