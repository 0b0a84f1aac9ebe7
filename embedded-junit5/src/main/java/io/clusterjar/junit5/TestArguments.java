package io.clusterjar.junit5;

import io.clusterjar.ClusterNode;
import io.clusterjar.SentinelNode;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Parameter;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.extension.ParameterContext;

/**
 * Detects parameters that a parameterized test supplies, because JUnit fails a parameter with two resolvers. Only node
 * parameters are ambiguous.
 */
final class TestArguments {
    /** Matched by name, because junit-jupiter-params is optional. */
    private static final Set<String> PARAMETERIZED =
            Set.of("org.junit.jupiter.params.ParameterizedTest", "org.junit.jupiter.params.ParameterizedClass");

    private TestArguments() {}

    /** Returns true if JUnit supplies the parameter as a test argument. */
    static boolean supplies(ParameterContext parameter, BooleanSupplier isCluster) {
        if (!isPlainNode(parameter.getParameter()) || !isParameterized(parameter.getDeclaringExecutable())) {
            return false;
        }
        // Otherwise an unqualified node is an argument only if it precedes all other parameters.
        return isCluster.getAsBoolean()
                || Arrays.stream(parameter.getDeclaringExecutable().getParameters())
                        .limit(parameter.getIndex())
                        .allMatch(TestArguments::isPlainNode);
    }

    private static boolean isPlainNode(Parameter parameter) {
        return (parameter.getType() == ClusterNode.class || parameter.getType() == SentinelNode.class)
                && List.of(Master.class, Replica.class, Node.class).stream().noneMatch(parameter::isAnnotationPresent);
    }

    private static boolean isParameterized(Executable executable) {
        return isParameterized(
                executable instanceof Constructor<?> ? executable.getDeclaringClass() : executable, new HashSet<>());
    }

    /** Also searches meta-annotations. */
    private static boolean isParameterized(AnnotatedElement element, Set<Class<?>> seen) {
        for (Annotation annotation : element.getAnnotations()) {
            Class<? extends Annotation> type = annotation.annotationType();
            if (PARAMETERIZED.contains(type.getName()) || (seen.add(type) && isParameterized(type, seen))) {
                return true;
            }
        }
        return false;
    }
}
