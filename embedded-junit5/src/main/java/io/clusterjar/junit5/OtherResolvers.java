package io.clusterjar.junit5;

import io.clusterjar.ClusterNode;
import io.clusterjar.SentinelNode;
import io.clusterjar.frameworks.Reflected;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Detects the parameters that a parameterized test, Mockito or another extension supplies, because JUnit fails a
 * parameter with two resolvers.
 */
final class OtherResolvers {
    /** Matched by name, because junit-jupiter-params is optional. */
    private static final Set<String> PARAMETERIZED =
            Set.of("org.junit.jupiter.params.ParameterizedTest", "org.junit.jupiter.params.ParameterizedClass");

    private static final List<Class<? extends Annotation>> QUALIFIERS =
            List.of(Master.class, Replica.class, Node.class, View.class, OnClusterClock.class);

    private static final String REGISTRY = "extensionRegistry";

    private OtherResolvers() {}

    /** Returns true if another resolver supplies the parameter. One with a qualifier of ours is never left to it. */
    static boolean supply(ParameterContext parameter, ExtensionContext context, BooleanSupplier isCluster) {
        for (Class<? extends Annotation> qualifier : QUALIFIERS) {
            if (parameter.isAnnotated(qualifier)) {
                return false;
            }
        }
        List<?> resolvers = resolversOf(context);
        if (resolvers == null) {
            return isMock(parameter.getParameter()) || isArgument(parameter, isCluster);
        }
        for (Object resolver : resolvers) {
            if (!(resolver instanceof DeploymentExtension)
                    && ((ParameterResolver) resolver).supportsParameter(parameter, context)) {
                return true;
            }
        }
        return false;
    }

    /** Reads JUnit's registry, for which there is no API. Returns null on the module path. */
    private static @Nullable List<?> resolversOf(ExtensionContext context) {
        Reflected owner = new Reflected(context);
        return owner.hasField(REGISTRY)
                ? owner.field(REGISTRY)
                        .call("getExtensions", ParameterResolver.class)
                        .as(List.class)
                : null;
    }

    private static boolean isMock(Parameter parameter) {
        return Arrays.stream(parameter.getAnnotations())
                .anyMatch(annotation -> annotation.annotationType().getName().equals("org.mockito.Mock"));
    }

    /** Estimates from its type and position whether a parameter is a test argument. */
    private static boolean isArgument(ParameterContext parameter, BooleanSupplier isCluster) {
        if (!isParameterized(parameter.getDeclaringExecutable())) {
            return false;
        }
        if (!isPlainNode(parameter.getParameter())) {
            return parameter.getIndex() == 0 && parameter.getDeclaringExecutable() instanceof Method;
        }
        // Otherwise an unqualified node is an argument only if it precedes all other parameters.
        return isCluster.getAsBoolean()
                || Arrays.stream(parameter.getDeclaringExecutable().getParameters())
                        .limit(parameter.getIndex())
                        .allMatch(OtherResolvers::isPlainNode);
    }

    private static boolean isPlainNode(Parameter parameter) {
        return (parameter.getType() == ClusterNode.class || parameter.getType() == SentinelNode.class)
                && QUALIFIERS.stream().noneMatch(parameter::isAnnotationPresent);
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
