package io.clusterjar.spring;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.TestExecutionListeners;
import org.springframework.test.context.cache.DefaultCacheAwareContextLoaderDelegate;
import org.springframework.test.context.support.DefaultBootstrapContext;
import org.springframework.test.context.support.DefaultTestContextBootstrapper;
import org.springframework.util.ReflectionUtils;

/** Fails a test class that would run without the cleanup or the faults that it asks for. */
final class AnnotationCheck {
    private static final String IMPORT = "org.springframework.context.annotation.Import";
    private static final String TEST_CONFIGURATION = "org.springframework.boot.test.context.TestConfiguration";

    /** The attributes that name configuration classes, by annotation. */
    private static final Map<String, String> REFERENCES = Map.of(
            IMPORT,
            "value",
            "org.springframework.test.context.ContextConfiguration",
            "classes",
            "org.springframework.boot.test.context.SpringBootTest",
            "classes");

    private AnnotationCheck() {}

    /** Throws if {@code @TestExecutionListeners} removes a listener that an annotation needs. */
    static void requireListeners(Class<?> testClass) {
        if (TestContextAnnotationUtils.findMergedAnnotation(testClass, TestExecutionListeners.class) == null) {
            return;
        }
        String feature = featureNeedingListeners(testClass);
        if (feature != null && !hasDefaultListeners(testClass)) {
            throw new IllegalStateException(feature + " would have no effect in " + testClass.getName()
                    + ", because @TestExecutionListeners replaces the default listeners. Set mergeMode ="
                    + " MERGE_WITH_DEFAULTS there, or add @TestExecutionListeners(inheritListeners = false, mergeMode ="
                    + " MERGE_WITH_DEFAULTS) if the list is inherited");
        }
    }

    /** Throws if {@link EmbeddedRedisChaos} is on a configuration class or a life cycle method. */
    static void requireChaosOnTests(Class<?> testClass) {
        Stream.<AnnotatedElement>concat(
                        withConfigurations(testClass).stream().skip(1),
                        Arrays.stream(ReflectionUtils.getUniqueDeclaredMethods(testClass))
                                .filter(AnnotationCheck::isLifeCycle))
                .filter(element -> AnnotatedElementUtils.hasAnnotation(element, EmbeddedRedisChaos.class))
                .findFirst()
                .ifPresent(element -> {
                    throw new IllegalStateException("@EmbeddedRedisChaos has no effect on " + element
                            + "; move it to a test method or the test class");
                });
    }

    /** Compares names, to cover JUnit 4, Jupiter and TestNG. */
    private static boolean isLifeCycle(Method method) {
        return Arrays.stream(method.getAnnotations())
                .anyMatch(it -> it.annotationType().getSimpleName().matches("(Before|After)(Each|All|Class|Method)?"));
    }

    private static @Nullable String featureNeedingListeners(Class<?> testClass) {
        if (TestContextAnnotationUtils.findMergedAnnotation(testClass, EmbeddedRedisChaos.class) != null
                || Arrays.stream(ReflectionUtils.getAllDeclaredMethods(testClass))
                        .anyMatch(method -> AnnotatedElementUtils.hasAnnotation(method, EmbeddedRedisChaos.class))) {
            return "@EmbeddedRedisChaos";
        }
        for (Class<?> type : withConfigurations(testClass)) {
            if (!DeploymentAnnotation.findAll(type, TestContextAnnotationUtils::findMergedAnnotation)
                    .isEmpty()) {
                CleanupSettings settings = CleanupSettings.of(type);
                if (settings.mode() != BetweenTests.KEEP) {
                    return "betweenTests = " + settings.mode();
                }
                return settings.failsOnFaultsLeft() ? "failOnFaultsLeft" : null;
            }
        }
        return null;
    }

    /** Returns the test class, and then the configuration classes that its context is certain to load. */
    private static Set<Class<?>> withConfigurations(Class<?> testClass) {
        Set<Class<?>> found = new LinkedHashSet<>();
        addWithReferences(testClass, found);
        Arrays.stream(testClass.getDeclaredClasses())
                .filter(nested -> AnnotatedElementUtils.hasAnnotation(nested, Configuration.class))
                .filter(nested ->
                        !namesConfiguration(testClass) || AnnotatedElementUtils.isAnnotated(nested, TEST_CONFIGURATION))
                .filter(AnnotationCheck::isUnconditional)
                .forEach(nested -> addWithReferences(nested, found));
        return found;
    }

    /** Returns true if explicit classes replace the nested ones. */
    private static boolean namesConfiguration(Class<?> testClass) {
        return REFERENCES.entrySet().stream()
                .anyMatch(it -> !it.getKey().equals(IMPORT)
                        && referenced(testClass, it.getKey(), it.getValue())
                                .findAny()
                                .isPresent());
    }

    private static boolean isUnconditional(Class<?> type) {
        return !AnnotatedElementUtils.isAnnotated(type, Conditional.class);
    }

    private static Stream<Class<?>> referenced(Class<?> type, String annotation, String attribute) {
        return MergedAnnotations.from(type, SearchStrategy.TYPE_HIERARCHY).stream(annotation)
                .flatMap(it -> Arrays.stream(it.getClassArray(attribute)));
    }

    private static void addWithReferences(Class<?> type, Set<Class<?>> found) {
        if (found.add(type)) {
            REFERENCES.forEach((name, attribute) -> referenced(type, name, attribute)
                    .filter(AnnotationCheck::isUnconditional)
                    .forEach(named -> addWithReferences(named, found)));
        }
    }

    private static boolean hasDefaultListeners(Class<?> testClass) {
        DefaultTestContextBootstrapper bootstrapper = new DefaultTestContextBootstrapper();
        bootstrapper.setBootstrapContext(
                new DefaultBootstrapContext(testClass, new DefaultCacheAwareContextLoaderDelegate()));
        return bootstrapper.getTestExecutionListeners().stream().anyMatch(BetweenTestsListener.class::isInstance);
    }
}
