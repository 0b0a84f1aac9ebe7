package io.clusterjar.spring;

import java.lang.annotation.Annotation;
import java.util.List;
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
        if (test.hasApplicationContext()
                && test.getApplicationContext().containsBean(DeploymentBeans.CLEANUP_SETTINGS)) {
            return test.getApplicationContext().getBean(DeploymentBeans.CLEANUP_SETTINGS, CleanupSettings.class);
        }
        // Cached, because the lookup searches all supertypes and enclosing classes.
        if (test.getAttribute(CleanupSettings.class.getName()) instanceof CleanupSettings cached) {
            return cached;
        }
        CleanupSettings settings = of(test.getTestClass());
        test.setAttribute(CleanupSettings.class.getName(), settings);
        return settings;
    }

    /** Returns true if other tests must not use the deployment at the same time. */
    boolean isExclusive() {
        return mode != BetweenTests.KEEP || failsOnFaultsLeft;
    }

    static CleanupSettings of(Class<?> testClass) {
        List<Annotation> found =
                DeploymentAnnotation.findAll(testClass, TestContextAnnotationUtils::findMergedAnnotation);
        return found.isEmpty() ? NONE : of(found.getFirst());
    }

    static CleanupSettings of(Annotation annotation) {
        return new CleanupSettings((BetweenTests) DeploymentAnnotation.attribute(annotation, "betweenTests"), (Boolean)
                DeploymentAnnotation.attribute(annotation, "failOnFaultsLeft"));
    }
}
