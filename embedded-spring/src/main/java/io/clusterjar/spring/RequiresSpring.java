package io.clusterjar.spring;

import io.clusterjar.frameworks.Loggers;
import java.lang.System.Logger.Level;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.platform.commons.support.AnnotationSupport;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.test.context.BootstrapWith;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.ContextHierarchy;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.junit.jupiter.SpringExtension;

/**
 * Checks a Jupiter test that has one of our annotations, but not Spring's extension. It fails if it cannot have had
 * the faults that it asks for. A separate annotation for the same reason as {@link LocksContext}.
 */
@Target(ElementType.ANNOTATION_TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(RequiresSpring.Check.class)
@interface RequiresSpring {
    /** Also checks the version of Jupiter. */
    final class Check implements BeforeEachCallback, AfterEachCallback {
        private final AtomicBoolean warned = new AtomicBoolean();

        @Override
        public void beforeEach(ExtensionContext context) {
            SpringVersions.requireSupportedJupiter();
        }

        /** Runs after the test, so that it hides no other failure. */
        @Override
        public void afterEach(ExtensionContext context) {
            if (hasSpringExtension(context)) {
                return;
            }
            Class<?> testClass = context.getRequiredTestClass();
            if (configuresAContext(testClass)) { // It may have its own TestContextManager, which is out of reach.
                if (hasChaos(context) || CleanupSettings.of(testClass).isExclusive()) {
                    warnOnce(testClass.getName()
                            + " does not use SpringExtension. It gets its cleanup and faults only if it"
                            + " calls all before and after methods of its own TestContextManager");
                }
                return;
            }
            String message = "The annotations of io.clusterjar.spring have no effect in " + testClass.getName()
                    + ", because it is not a Spring test. Add @SpringBootTest, or use"
                    + " @RedisCluster, @RedisStandalone, @RedisSentinel and @RedisChaos of clusterjar-junit5";
            if (context.getExecutionException().isEmpty()
                    && hasChaos(context)
                    && !inheritsChaosWithDeployment(context)) {
                throw new ExtensionConfigurationException(message);
            }
            warnOnce(message);
        }

        private void warnOnce(String message) {
            if (!warned.getAndSet(true)) {
                Loggers.of("io.clusterjar.spring").log(Level.WARNING, message);
            }
        }

        private static boolean configuresAContext(Class<?> testClass) {
            return TestContextAnnotationUtils.findMergedAnnotation(testClass, ContextConfiguration.class) != null
                    || TestContextAnnotationUtils.findMergedAnnotation(testClass, ContextHierarchy.class) != null
                    || TestContextAnnotationUtils.findMergedAnnotation(testClass, BootstrapWith.class) != null
                    || Arrays.stream(testClass.getDeclaredClasses())
                            .anyMatch(nested -> MergedAnnotations.from(nested).isPresent(Configuration.class));
        }

        private static boolean hasChaos(ExtensionContext context) {
            return ChaosListener.find(context.getRequiredTestClass(), context.getRequiredTestMethod()) != null;
        }

        /** Returns true if the faults are inherited, and meant for a deployment that this test does not start. */
        private static boolean inheritsChaosWithDeployment(ExtensionContext context) {
            Class<?> testClass = context.getRequiredTestClass();
            return !MergedAnnotations.from(context.getRequiredTestMethod()).isPresent(EmbeddedRedisChaos.class)
                    && !MergedAnnotations.from(testClass).isPresent(EmbeddedRedisChaos.class)
                    && !DeploymentAnnotation.findAll(testClass, TestContextAnnotationUtils::findMergedAnnotation)
                            .isEmpty();
        }

        /** Looks for the extension in the annotations, and for its state in case it was registered in another way. */
        private static boolean hasSpringExtension(ExtensionContext context) {
            return context.getStore(Namespace.create(SpringExtension.class)).get(context.getRequiredTestClass()) != null
                    || context.getRequiredTestInstances().getAllInstances().stream()
                            .anyMatch(Check::declaresSpring);
        }

        private static boolean declaresSpring(Object instance) {
            return AnnotationSupport.findRepeatableAnnotations(instance.getClass(), ExtendWith.class).stream()
                    .anyMatch(annotation -> List.of(annotation.value()).contains(SpringExtension.class));
        }
    }
}
