package io.clusterjar.junit5;

import io.clusterjar.ServerVersion;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.platform.commons.support.AnnotationSupport;

/** Creates one test per version of a {@link ForEachServerVersion} method. */
final class ServerVersionTemplate implements TestTemplateInvocationContextProvider {
    private static final Pattern INVOCATION = Pattern.compile("\\[test-template-invocation:#(\\d+)]$");

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return !versions(context).isEmpty();
    }

    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        Method method = context.getRequiredTestMethod();
        requireOnlyTemplate(method);
        if (DeploymentAnnotations.find(context).isEmpty()) {
            throw new ExtensionConfigurationException(site(method)
                    + " requires @RedisCluster, @RedisStandalone or @RedisSentinel on the method or its class");
        }
        return versions(context).stream().map(VersionInvocation::new);
    }

    /**
     * Returns the version of an invocation, or empty for any other context. It is derived from the invocation's number,
     * because a constructor can need the deployment before any extension of the invocation has run.
     */
    static Optional<ServerVersion> versionOf(ExtensionContext context) {
        List<ServerVersion> versions = versions(context);
        Matcher invocation = INVOCATION.matcher(context.getUniqueId());
        if (versions.isEmpty() || !invocation.find()) {
            return Optional.empty();
        }
        requireOnlyTemplate(context.getRequiredTestMethod());
        return Optional.of(versions.get(Integer.parseInt(invocation.group(1)) - 1));
    }

    private static List<ServerVersion> versions(ExtensionContext context) {
        ForEachServerVersion annotation = AnnotationSupport.findAnnotation(
                        context.getTestMethod(), ForEachServerVersion.class)
                .orElse(null);
        if (annotation == null) {
            return List.of();
        }
        return List.of(annotation.value().length == 0 ? ServerVersion.values() : annotation.value());
    }

    /** JUnit runs the invocations of two templates one after the other instead of combining them. */
    private static void requireOnlyTemplate(Method method) {
        for (Annotation annotation : method.getAnnotations()) {
            Class<? extends Annotation> type = annotation.annotationType();
            if (type != ForEachServerVersion.class
                    && AnnotationSupport.isAnnotated(type, TestTemplate.class)
                    && !AnnotationSupport.isAnnotated(type, ForEachServerVersion.class)) {
                throw new ExtensionConfigurationException(
                        site(method) + " cannot be combined with @" + type.getSimpleName() + "; keep only one");
            }
        }
    }

    private static String site(Method method) {
        return "@ForEachServerVersion on " + method.getDeclaringClass().getSimpleName() + "." + method.getName() + "()";
    }

    private record VersionInvocation(ServerVersion version)
            implements TestTemplateInvocationContext, ParameterResolver {
        @Override
        public String getDisplayName(int invocationIndex) {
            return version.id();
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(this);
        }

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == ServerVersion.class;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return version;
        }
    }
}
