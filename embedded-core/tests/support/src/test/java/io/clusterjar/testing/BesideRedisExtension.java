package io.clusterjar.testing;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterClassTemplateInvocationCallback;
import org.junit.jupiter.api.extension.ClassTemplateInvocationContext;
import org.junit.jupiter.api.extension.ClassTemplateInvocationContextProvider;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;
import org.junit.platform.commons.support.AnnotationSupport;

/** Runs a {@link BesideRedis} class once per server. */
final class BesideRedisExtension implements ClassTemplateInvocationContextProvider {
    @Override
    public boolean supportsClassTemplate(ExtensionContext context) {
        return annotation(context) != null;
    }

    private static @Nullable BesideRedis annotation(ExtensionContext context) {
        return AnnotationSupport.findAnnotation(context.getRequiredTestClass(), BesideRedis.class)
                .orElse(null);
    }

    @Override
    public Stream<ClassTemplateInvocationContext> provideClassTemplateInvocationContexts(ExtensionContext context) {
        BesideRedis annotation = annotation(context);
        if (annotation == null) {
            throw new IllegalStateException(context.getRequiredTestClass() + " is not beside a server");
        }
        return Stream.of(annotation.servers()).map(server -> new ServerRun(server, annotation.value()));
    }

    private record ServerRun(RealServer server, String options) implements ClassTemplateInvocationContext {
        @Override
        public String getDisplayName(int invocationIndex) {
            return "beside " + server;
        }

        /** Makes the server available to other extensions, under its class in the global namespace. */
        @Override
        public void prepareInvocation(ExtensionContext context) {
            // Constructor parameters are resolved in the context of the class, not in that of the invocation.
            context.getParent()
                    .orElseThrow()
                    .getStore(ExtensionContext.Namespace.GLOBAL)
                    .put(RealServer.class, server);
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(new Server(server, options));
        }
    }

    /** Starts the real server on first use. */
    private static final class Server
            implements TestInstancePreConstructCallback, ParameterResolver, AfterClassTemplateInvocationCallback {
        private final RealServer server;
        private final String options;
        private @Nullable RealRedis redis;

        Server(RealServer server, String options) {
            this.server = server;
            this.options = options;
        }

        /**
         * Skips the test if the server is missing. JUnit evaluates conditions only after it has resolved the
         * constructor's parameters, and reports an assumption that fails there as an error.
         */
        @Override
        public void preConstructTestInstance(TestInstanceFactoryContext factory, ExtensionContext context) {
            RealRedis.require(server);
        }

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            Class<?> type = parameter.getParameter().getType();
            return type == RealRedis.class || type == RealServer.class;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            Class<?> type = parameter.getParameter().getType();
            return type == RealServer.class ? server : redis();
        }

        private RealRedis redis() {
            if (redis == null) {
                redis = RealRedis.start(server, optionArgs());
            }
            return redis;
        }

        private String[] optionArgs() {
            return options.isEmpty() ? new String[0] : options.split(" ");
        }

        @Override
        public void afterClassTemplateInvocation(ExtensionContext context) {
            if (redis != null) {
                redis.close();
            }
        }
    }
}
