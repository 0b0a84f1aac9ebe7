package io.clusterjar.junit5;

import io.clusterjar.DeploymentBuilder;
import io.clusterjar.DeploymentCustomizer;
import io.clusterjar.RedisDeployment;
import io.clusterjar.RedisModule;
import io.clusterjar.ServerVersion;
import io.clusterjar.junit5.DeploymentAnnotations.Declaration;
import io.clusterjar.junit5.Registrations.Registration;
import io.clusterjar.junit5.internal.JupiterVersion;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ModifierSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Base class for {@code @RegisterExtension} fields. The extension is active from the first context in which JUnit calls
 * it: the class for a static field, or the test for an instance field.
 */
abstract sealed class RegisteredExtension<D extends RedisDeployment> extends DeploymentExtension
        implements TestInstancePreConstructCallback
        permits RedisClusterExtension, RedisStandaloneExtension, RedisSentinelExtension {
    private final DeploymentLifecycle lifecycle;
    private final Supplier<D> starter;
    private final Set<D> running = ConcurrentHashMap.newKeySet();

    RegisteredExtension(DeploymentLifecycle lifecycle, Supplier<D> starter) {
        this.lifecycle = lifecycle;
        this.starter = starter;
    }

    final D deployment() {
        List<D> all = List.copyOf(running);
        if (all.size() == 1) {
            return all.getFirst();
        }
        throw new IllegalStateException(
                all.isEmpty()
                        ? "No deployment is running: it is available from @BeforeAll for a static field, "
                                + "and from @BeforeEach for an instance field"
                        : all.size() + " deployments are running in parallel; inject the deployment as a parameter");
    }

    /** A per-class test instance is created before {@link #beforeAll}. */
    @Override
    public void preConstructTestInstance(TestInstanceFactoryContext instance, ExtensionContext context) {
        if (context.getTestMethod().isEmpty()) {
            Registrations.add(this, context);
        }
        prepareConstructor(instance.getTestClass(), context);
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        Registrations.add(this, context);
        super.beforeAll(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        Registrations.add(this, context);
        super.beforeEach(context);
    }

    @Override
    Optional<Declaration> declared(ExtensionContext context) {
        return Registrations.of(this, context);
    }

    /** The first of several extensions handles all parameters. */
    @Override
    boolean resolvesParameters(ExtensionContext context) {
        List<Registration> resolvers = Registrations.resolvers(context);
        return !resolvers.isEmpty() && resolvers.getFirst().extension() == this;
    }

    @Override
    public @Nullable Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        List<Registration> resolvers = Registrations.resolvers(context);
        if (resolvers.size() > 1) {
            throw new ParameterResolutionException("parameter " + parameter.getParameter() + ": ambiguous between "
                    + resolvers.stream()
                            .map(found -> found.declared().request())
                            .toList()
                    + "; get the deployment from the extension field");
        }
        return super.resolveParameter(parameter, context);
    }

    final DeploymentRequest request(ExtensionContext context) {
        JupiterVersion.requireSupported();
        String name = getClass().getSimpleName() + " " + name(context);
        return new DeploymentRequest(name, lifecycle, this::start, running::remove, null);
    }

    private D start() {
        D deployment = starter.get();
        running.add(deployment);
        return deployment;
    }

    /** Returns the field name for messages, or a number if no field holds this extension. */
    private String name(ExtensionContext context) {
        return context.getTestClass().stream()
                .flatMap(
                        type -> ReflectionSupport.findFields(
                                type, field -> field.getType() == getClass(), HierarchyTraversalMode.BOTTOM_UP)
                                .stream())
                .filter(field -> isAssignedTo(field, context))
                .map(field -> field.getDeclaringClass().getSimpleName() + "." + field.getName())
                .findFirst()
                .orElseGet(() -> "number " + (Registrations.active(context).size() + 1));
    }

    private boolean isAssignedTo(Field field, ExtensionContext context) {
        if (context.getTestInstance().isEmpty() && !ModifierSupport.isStatic(field)) {
            return false;
        }
        Object instance = context.getTestInstance().orElse(field.getDeclaringClass()); // ignored for a static field
        return ReflectionSupport.tryToReadFieldValue(field, instance)
                .toOptional()
                .filter(value -> value == this)
                .isPresent();
    }

    /**
     * Options shared by the extension builders. Each method validates its argument immediately.
     *
     * @param <B> the type of the deployment builder
     * @param <S> the type of this builder
     */
    abstract static sealed class Builder<B extends DeploymentBuilder<B>, S extends Builder<B, S>>
            permits RedisClusterExtension.Builder, RedisStandaloneExtension.Builder, RedisSentinelExtension.Builder {
        private final Supplier<B> factory;
        private final List<DeploymentCustomizer<B>> customizers = new ArrayList<>();
        DeploymentLifecycle lifecycle = DeploymentLifecycle.PER_CLASS;

        Builder(Supplier<B> factory) {
            this.factory = factory;
        }

        abstract S self();

        /** Validates a setting on a throwaway builder, then records it. */
        final S with(DeploymentCustomizer<B> setting) {
            setting.customize(factory.get());
            return customize(setting);
        }

        /**
         * Sets the server that the nodes emulate. The default is the system property {@value ServerVersion#PROPERTY},
         * or else Redis 7.2.
         */
        public S version(ServerVersion version) {
            return with(builder -> builder.version(version));
        }

        /**
         * Loads modules on every Redis node. Each needs its artifact on the class path.
         *
         * @since 0.1.0
         */
        public S modules(RedisModule... modules) {
            RedisModule[] copy = Objects.requireNonNull(modules, "modules").clone();
            return with(builder -> builder.modules(copy));
        }

        /** Sets a configuration parameter on every Redis node, using its {@code CONFIG GET} name. */
        public S config(String name, String value) {
            return with(builder -> builder.config(name, value));
        }

        /** Adds a {@code redis.conf}, {@code valkey.conf} or {@code sentinel.conf}. It is read at each start. */
        public S configFile(Path file) {
            Objects.requireNonNull(file, "file");
            return customize(builder -> builder.configFile(file));
        }

        /** Same as {@link #configFile(Path)}, for a path or a {@code classpath:} location. */
        public S configFile(String location) {
            Objects.requireNonNull(location, "location");
            return customize(builder -> builder.configFile(location));
        }

        /** Sets the ACL file of every Redis node. It is read at each start. */
        public S aclFile(Path file) {
            Objects.requireNonNull(file, "file");
            return customize(builder -> builder.aclFile(file));
        }

        /** Same as {@link #aclFile(Path)}, for a path or a {@code classpath:} location. */
        public S aclFile(String location) {
            Objects.requireNonNull(location, "location");
            return customize(builder -> builder.aclFile(location));
        }

        /** Sets the data that the deployment starts with. It is read at each start. */
        public S initialData(Path file) {
            Objects.requireNonNull(file, "file");
            return customize(builder -> builder.initialData(file));
        }

        /** Same as {@link #initialData(Path)}, for a path or a {@code classpath:} location. */
        public S initialData(String location) {
            Objects.requireNonNull(location, "location");
            return customize(builder -> builder.initialData(location));
        }

        /** Sets the password of every Redis node. Injected clients use it automatically. The default is none. */
        public S password(String password) {
            return with(builder -> builder.password(password));
        }

        /** Requires TLS for client connections. Injected clients are configured automatically. */
        public S tls() {
            return with(DeploymentBuilder::tls);
        }

        /** Same as {@link #tls()}, with your own PEM files as paths or {@code classpath:} locations. */
        public S tls(String certificate, String key, String caCertificate) {
            return customize(builder -> builder.tls(certificate, key, caCertificate));
        }

        /** Sets the number of connected replicas that a master requires to accept writes. The default is 0. */
        public S minReplicasToWrite(int count) {
            return with(builder -> builder.minReplicasToWrite(count));
        }

        /**
         * Adds a customizer that configures the deployment's builder before each start. It can therefore use values
         * that are set after the field is initialised, such as a static {@code @TempDir}.
         */
        public S customize(DeploymentCustomizer<B> customizer) {
            customizers.add(customizer);
            return self();
        }

        /**
         * Sets the lifetime of the deployment. The default is {@link DeploymentLifecycle#PER_CLASS}. An instance field
         * always provides one deployment per test, unless the class uses {@code @TestInstance(PER_CLASS)}.
         *
         * @throws IllegalArgumentException for {@link DeploymentLifecycle#PER_RUN}, which only annotations support
         */
        public S lifecycle(DeploymentLifecycle lifecycle) {
            if (lifecycle == DeploymentLifecycle.PER_RUN) {
                throw new IllegalArgumentException("lifecycle=PER_RUN is supported only by annotations");
            }
            this.lifecycle = lifecycle;
            return self();
        }

        /** Returns a supplier of fully configured builders, one per start. */
        final Supplier<B> builderFactory() {
            List<DeploymentCustomizer<B>> all = List.copyOf(customizers);
            return () -> {
                B builder = factory.get();
                all.forEach(customizer -> customizer.customize(builder));
                return builder;
            };
        }
    }
}
