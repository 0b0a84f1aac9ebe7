package io.clusterjar.junit5;

import io.clusterjar.EngineLimitException;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerVersion;
import io.clusterjar.frameworks.AnnotationBinder;
import io.clusterjar.frameworks.DeploymentDescription;
import io.clusterjar.frameworks.DeploymentMode;
import io.clusterjar.frameworks.FrameworkDefaults;
import io.clusterjar.junit5.internal.ReflectiveFactory;
import java.lang.annotation.Annotation;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.TestAbortedException;

/** A request for a deployment. Its values are validated at start. */
final class DeploymentRequest {
    private final String name;
    private final DeploymentLifecycle lifecycle;
    private final Supplier<? extends RedisDeployment> starter;
    private final Consumer<RedisDeployment> beforeClose;
    private final @Nullable Supplier<DeploymentDescription> declared;

    /**
     * @param name the declaration site, for messages; unique within a context
     * @param beforeClose called before the deployment closes
     * @param declared reads the annotation; null for an extension field
     */
    DeploymentRequest(
            String name,
            DeploymentLifecycle lifecycle,
            Supplier<? extends RedisDeployment> starter,
            Consumer<RedisDeployment> beforeClose,
            @Nullable Supplier<DeploymentDescription> declared) {
        this.name = name;
        this.lifecycle = lifecycle;
        this.starter = starter;
        this.beforeClose = beforeClose;
        this.declared = declared;
    }

    static DeploymentRequest of(
            Annotation annotation, DeploymentMode mode, DeploymentLifecycle lifecycle, String site) {
        Supplier<DeploymentDescription> declared = () -> AnnotationBinder.bind(mode, annotation, "lifecycle");
        return new DeploymentRequest(
                "@" + annotation.annotationType().getSimpleName() + " on " + site,
                lifecycle,
                () -> declared.get().start(ReflectiveFactory::newInstance),
                _ -> {},
                declared);
    }

    /** Returns an annotation's request with another version, which its customizers must not change. */
    DeploymentRequest withVersion(ServerVersion version) {
        Supplier<DeploymentDescription> changed = () -> declared().with("version", "version", version);
        Supplier<RedisDeployment> checkedStarter = () -> {
            RedisDeployment deployment = changed.get().start(ReflectiveFactory::newInstance);
            ServerVersion actual = deployment.node(0).version();
            if (actual != version) {
                deployment.close();
                throw new IllegalArgumentException("a customizer sets version=" + actual.id()
                        + ", but @ForEachServerVersion requires " + version.id());
            }
            return deployment;
        };
        return new DeploymentRequest(name, lifecycle, checkedStarter, beforeClose, changed);
    }

    DeploymentLifecycle lifecycle() {
        return lifecycle;
    }

    /** Returns true if the deployment is unchanged until it is injected: it has no field, fixed ports or customizer. */
    boolean isIsolated() {
        return isAnnotated()
                && declared().customizers().isEmpty()
                && portNames().isEmpty();
    }

    /** Returns the fixed ports as names of locks. */
    List<String> portNames() {
        return isAnnotated()
                ? declared().fixedPorts().stream().map(port -> "port " + port).toList()
                : List.of();
    }

    /** Returns false for the request of an extension field. */
    boolean isAnnotated() {
        return declared != null;
    }

    boolean isPerRun() {
        return isAnnotated() && lifecycle == DeploymentLifecycle.PER_RUN;
    }

    /** Returns the declared values. Equal {@code PER_RUN} declarations share one deployment. */
    DeploymentDescription declared() {
        try {
            return Objects.requireNonNull(declared).get();
        } catch (IllegalArgumentException e) {
            throw new ExtensionConfigurationException(this + ": " + e.getMessage(), e);
        }
    }

    RedisDeployment start(ExtensionContext context) {
        try {
            return FrameworkDefaults.start(
                    name -> context.getConfigurationParameter(name).orElse(null), starter);
        } catch (EngineLimitException e) {
            throw new TestAbortedException(this + ": " + e.getMessage(), e);
        } catch (IllegalArgumentException e) {
            throw new ExtensionConfigurationException(this + ": " + e.getMessage(), e);
        } catch (RuntimeException e) {
            throw new ExtensionConfigurationException(this + " could not be started: " + e.getMessage(), e);
        }
    }

    void close(RedisDeployment deployment) {
        beforeClose.accept(deployment);
        deployment.close();
    }

    @Override
    public String toString() {
        return name;
    }
}
