package io.clusterjar.agent.internal.junit;

import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ModifierSupport;

/** Refuses test classes that depend on what JUnit does outside the run's class loader. */
final class TestClasses {
    static final String REASON =
            "each run creates its own test object, with its own static fields, in another class" + " loader";

    /** Spring's test annotations, and the attribute that has their effect. */
    private static final Map<String, String> ATTRIBUTES = Map.of(
            "org.springframework.test.context.ActiveProfiles", "profiles",
            "org.springframework.test.context.TestPropertySource", "properties",
            "org.springframework.test.context.TestPropertySources", "properties",
            "org.springframework.test.context.ContextConfiguration", "imports",
            "org.springframework.context.annotation.Import", "imports",
            "org.springframework.boot.test.context.SpringBootTest", "value, properties and imports");

    private TestClasses() {}

    /** Checks a test method, its class and, for a nested test, the enclosing ones. */
    static void check(ExtensionContext test) {
        checkNotSuspending(test.getRequiredTestMethod());
        for (Class<?> type : classes(test)) {
            for (Method method :
                    AnnotationSupport.findAnnotatedMethods(type, BeforeAll.class, HierarchyTraversalMode.TOP_DOWN)) {
                throw new IllegalArgumentException("@BeforeAll method " + method.getName()
                        + "() would have no effect on the test, because " + REASON
                        + ". Use @BeforeEach, or move the simulated tests to a class of their own");
            }
            checkAnnotations(type);
            checkConstructors(type);
            AnnotationSupport.findAnnotatedMethods(type, BeforeEach.class, HierarchyTraversalMode.TOP_DOWN)
                    .forEach(TestClasses::checkNotSuspending);
            AnnotationSupport.findAnnotatedMethods(type, AfterEach.class, HierarchyTraversalMode.BOTTOM_UP)
                    .forEach(TestClasses::checkAfterEach);
        }
    }

    private static List<Class<?>> classes(ExtensionContext context) {
        List<Class<?>> classes = new ArrayList<>();
        context.getParent().ifPresent(parent -> classes.addAll(classes(parent)));
        context.getTestClass().filter(type -> !classes.contains(type)).ifPresent(classes::add);
        return classes;
    }

    /** Refuses the annotations that configure Spring's test context, which instances do not use. */
    private static void checkAnnotations(Class<?> type) {
        for (Annotation annotation : type.getAnnotations()) {
            String attribute = ATTRIBUTES.get(annotation.annotationType().getName());
            if (attribute != null) {
                throw new IllegalArgumentException("@"
                        + annotation.annotationType().getSimpleName() + " on "
                        + type.getSimpleName() + " would have no effect on simulated applications. Set " + attribute
                        + " on @SimulatedApplication instead, or move the simulated tests to a class of their own");
            }
        }
    }

    private static void checkConstructors(Class<?> type) {
        int implicit = type.isMemberClass() && ModifierSupport.isNotStatic(type) ? 1 : 0;
        for (Constructor<?> constructor : type.getDeclaredConstructors()) {
            if (!constructor.isSynthetic() && constructor.getParameterCount() > implicit) {
                throw new IllegalArgumentException("the constructor of " + type.getSimpleName()
                        + " must have no parameters, because " + REASON + ". Move them to a @BeforeEach method");
            }
        }
    }

    private static void checkNotSuspending(Method method) {
        Class<?>[] types = method.getParameterTypes();
        if (types.length > 0 && types[types.length - 1].getName().equals("kotlin.coroutines.Continuation")) {
            throw new IllegalArgumentException(method.getName() + "() is a suspend function, which a run cannot call."
                    + " Remove suspend, and put its body in runBlocking<Unit> { .. }");
        }
    }

    /** JUnit resolves the other parameters of such a method only after the run. */
    private static void checkAfterEach(Method method) {
        checkNotSuspending(method);
        for (Parameter parameter : method.getParameters()) {
            if (!RunParameters.supports(parameter.getType())) {
                throw new IllegalArgumentException("@AfterEach method " + method.getName() + "() cannot take "
                        + parameter.getType().getSimpleName() + ". It supports " + RunParameters.SUPPORTED
                        + "; store other values in a @BeforeEach method");
            }
        }
    }
}
