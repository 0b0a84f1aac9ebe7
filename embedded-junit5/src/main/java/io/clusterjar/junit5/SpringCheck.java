package io.clusterjar.junit5;

import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.DefaultRecording;
import io.clusterjar.frameworks.DeploymentMode;
import io.clusterjar.frameworks.SeedAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/**
 * Fails a Spring test whose application does not use the deployment of a JUnit annotation. Another address can be the
 * user's own proxy, if the deployment's address was known before the test and a request has arrived.
 */
final class SpringCheck {
    private static final Namespace NAMESPACE = Namespace.create(SpringCheck.class);
    private static final String INJECTED_CLIENT = "injected client";

    private SpringCheck() {}

    static void onClientInjected(ExtensionContext context) {
        context.getStore(NAMESPACE).put(INJECTED_CLIENT, true);
    }

    /** Throws before the test can write to the other server, unless that may be a proxy. */
    static void beforeTest(ExtensionContext test) {
        fail(problem(test, true));
    }

    /** Also covers the clients that the test has created as lazy beans. */
    static void afterTest(ExtensionContext test) {
        if (test.getExecutionException().isEmpty()) {
            fail(problem(test, false));
        }
    }

    /** Returns the lines for the report of a test that has failed in another way, or none. */
    static List<String> notes(ExtensionContext test, Throwable failure) {
        if (failure instanceof ExtensionConfigurationException) {
            return List.of();
        }
        try {
            return problem(test, false);
        } catch (ExtensionConfigurationException e) { // It must not replace the test's own failure.
            return List.of(String.valueOf(e.getMessage()));
        }
    }

    private static void fail(List<String> lines) {
        if (!lines.isEmpty()) {
            throw new ExtensionConfigurationException(String.join(" ", lines));
        }
    }

    /** Throws if the check cannot be made, because a test that passes may then have used another server. */
    private static List<String> problem(ExtensionContext test, boolean isBeforeTest) {
        SpringContext spring = SpringContext.of(test);
        if (spring == null || SimulatedClusterExtension.isSimulated(test)) {
            return List.of();
        }
        try {
            return DeploymentAnnotations.find(test)
                    .flatMap(declared -> DeploymentStore.running(test, declared))
                    .filter(holder -> !holder.mayBeKnownOutsideTests() || !(isBeforeTest || hasRequests(test, holder)))
                    .map(holder -> describe(test, holder, spring.clientsOfOtherServers(deployments(test))))
                    .orElse(List.of());
        } catch (RuntimeException | LinkageError e) {
            throw new ExtensionConfigurationException(
                    "Cannot check whether Spring uses the deployment: " + e + ". Correct the cause, or use only an"
                            + " annotation of clusterjar-spring, such as @EmbeddedRedisCluster, on the test class",
                    e);
        }
    }

    /** Returns true if a request has arrived that no injected client can have sent. */
    private static boolean hasRequests(ExtensionContext test, DeploymentHolder holder) {
        return test.getStore(NAMESPACE).get(INJECTED_CLIENT) == null
                && DefaultRecording.mayHaveSocketRequests(holder.deployment());
    }

    /** Includes the deployments of the enclosing classes and of registered extensions. */
    private static List<RedisDeployment> deployments(ExtensionContext test) {
        List<RedisDeployment> found = new ArrayList<>();
        for (ExtensionContext context = test;
                context != null && context.getTestClass().isPresent();
                context = context.getParent().orElse(null)) {
            DeploymentStore.running(context).forEach(holder -> found.add(holder.deployment()));
        }
        return found;
    }

    private static List<String> describe(
            ExtensionContext test, DeploymentHolder holder, SequencedMap<String, List<SeedAddress>> clients) {
        if (clients.isEmpty()) {
            return List.of();
        }
        Map.Entry<String, List<SeedAddress>> first = clients.firstEntry();
        return List.of(
                DeploymentAnnotations.find(test).orElseThrow().request()
                        + " does not configure Spring, so the bean '" + first.getKey() + "' uses "
                        + SeedAddress.join(", ", first.getValue()) + " instead.",
                "Use only " + springAnnotation(holder) + " of clusterjar-spring on the test class.",
                "If the application is meant to use another server, set " + SpringContext.EXTERNAL_CLIENTS + "="
                        + String.join(",", clients.keySet()));
    }

    private static String springAnnotation(DeploymentHolder holder) {
        return switch (DeploymentMode.of(holder.deployment())) {
            case CLUSTER -> "@EmbeddedRedisCluster";
            case STANDALONE -> "@EmbeddedRedisStandalone";
            case SENTINEL -> "@EmbeddedRedisSentinel";
        };
    }
}
