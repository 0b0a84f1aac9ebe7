package io.clusterjar.spring;

import java.lang.annotation.Annotation;
import org.jspecify.annotations.Nullable;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextAnnotationUtils;

/**
 * The cleanup settings of a test class.
 *
 * @param mode the cleanup before each test
 * @param failsOnFaultsLeft whether remaining faults fail a test
 */
record CleanupSettings(BetweenTests mode, boolean failsOnFaultsLeft) {
    private static final CleanupSettings NONE = new CleanupSettings(BetweenTests.KEEP, false);

    /** Returns the settings of the configuration class that started the deployment, or else of the test class. */
    static CleanupSettings of(TestContext test) {
        if (test.hasApplicationContext() && test.getApplicationContext().containsBean(DeploymentBeans.CLEANUP)) {
            return test.getApplicationContext().getBean(DeploymentBeans.CLEANUP, CleanupSettings.class);
        }
        // Cached, because the lookup searches all supertypes and enclosing classes.
        return test.computeAttribute(CleanupSettings.class.getName(), name -> of(test.getTestClass()));
    }

    static CleanupSettings of(Class<?> testClass) {
        EmbeddedRedisCluster cluster = find(testClass, EmbeddedRedisCluster.class);
        if (cluster != null) {
            return new CleanupSettings(cluster.betweenTests(), cluster.failOnFaultsLeft());
        }
        EmbeddedRedisStandalone standalone = find(testClass, EmbeddedRedisStandalone.class);
        if (standalone != null) {
            return new CleanupSettings(standalone.betweenTests(), standalone.failOnFaultsLeft());
        }
        EmbeddedRedisSentinel sentinel = find(testClass, EmbeddedRedisSentinel.class);
        return sentinel == null ? NONE : new CleanupSettings(sentinel.betweenTests(), sentinel.failOnFaultsLeft());
    }

    private static <A extends Annotation> @Nullable A find(Class<?> testClass, Class<A> type) {
        return TestContextAnnotationUtils.findMergedAnnotation(testClass, type);
    }
}
