package io.clusterjar.junit5;

import io.clusterjar.EngineLimitException;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerVersion;
import io.clusterjar.frameworks.DeclaredDeployment;
import io.clusterjar.frameworks.DeclaredNodes;
import io.clusterjar.frameworks.DeclaredSentinels;
import io.clusterjar.frameworks.FrameworkDefaults;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.TestAbortedException;

/** A request for a deployment. Its values are validated at start. */
final class DeploymentRequest {
    private static final int MAX_PORT = 65_535;

    private final String name;
    private final DeploymentLifecycle lifecycle;
    private final int[] ports;
    private final Supplier<? extends RedisDeployment> starter;
    private final Consumer<RedisDeployment> beforeClose;
    private final @Nullable Supplier<DeclaredDeployment> declared;
    private final boolean isolated;

    /**
     * @param name the declaration site, for messages; unique within a context
     * @param ports the fixed ports
     * @param beforeClose called before the deployment closes
     */
    DeploymentRequest(
            String name,
            DeploymentLifecycle lifecycle,
            int[] ports,
            Supplier<? extends RedisDeployment> starter,
            Consumer<RedisDeployment> beforeClose) {
        this(name, lifecycle, ports, starter, beforeClose, null, false);
    }

    private DeploymentRequest(
            String name,
            DeploymentLifecycle lifecycle,
            int[] ports,
            Supplier<? extends RedisDeployment> starter,
            Consumer<RedisDeployment> beforeClose,
            @Nullable Supplier<DeclaredDeployment> declared,
            boolean isolated) {
        this.name = name;
        this.lifecycle = lifecycle;
        this.ports = ports;
        this.starter = starter;
        this.beforeClose = beforeClose;
        this.declared = declared;
        this.isolated = isolated;
    }

    private static DeploymentRequest annotated(
            String name,
            DeploymentLifecycle lifecycle,
            int[] ports,
            boolean exposed,
            Supplier<DeclaredDeployment> declared) {
        return new DeploymentRequest(
                name,
                lifecycle,
                ports,
                () -> declared.get().start(ReflectiveFactory::newInstance),
                deployment -> {},
                declared,
                !exposed && ports.length == 0);
    }

    /** Expands a single port into consecutive ports for all nodes. */
    private static int[] expandPorts(int[] ports, int masters, int replicas) {
        return ports.length == 1
                ? consecutivePorts(ports[0], masters * (1L + replicas)).toArray()
                : ports;
    }

    private static IntStream consecutivePorts(int first, long count) {
        return IntStream.rangeClosed(first, (int) Math.min(first + count - 1, MAX_PORT));
    }

    static DeploymentRequest of(RedisCluster annotation, String site) {
        return annotated(
                "@RedisCluster on " + site,
                annotation.lifecycle(),
                expandPorts(annotation.ports(), annotation.masters(), annotation.replicas()),
                annotation.customizer().length > 0,
                () -> DeclaredDeployment.Cluster.of(
                        annotation.masters(),
                        annotation.replicas(),
                        annotation.nodeTimeout(),
                        DeclaredNodes.of(
                                        annotation.minReplicasToWrite(),
                                        annotation.config(),
                                        annotation.password(),
                                        annotation.ports())
                                .files(
                                        annotation.configFile(),
                                        annotation.aclFile(),
                                        annotation.initialData(),
                                        annotation.tlsFiles())
                                .version(annotation.version())
                                .journal(annotation.journal())
                                .tls(annotation.tls())
                                .engine(annotation.engine()),
                        annotation.customizer()));
    }

    static DeploymentRequest of(RedisStandalone annotation, String site) {
        return annotated(
                "@RedisStandalone on " + site,
                annotation.lifecycle(),
                expandPorts(annotation.ports(), 1, annotation.replicas()),
                annotation.customizer().length > 0,
                () -> DeclaredDeployment.Standalone.of(
                        annotation.replicas(),
                        DeclaredNodes.of(
                                        annotation.minReplicasToWrite(),
                                        annotation.config(),
                                        annotation.password(),
                                        annotation.ports())
                                .files(
                                        annotation.configFile(),
                                        annotation.aclFile(),
                                        annotation.initialData(),
                                        annotation.tlsFiles())
                                .version(annotation.version())
                                .journal(annotation.journal())
                                .tls(annotation.tls())
                                .engine(annotation.engine()),
                        annotation.customizer()));
    }

    static DeploymentRequest of(RedisSentinel annotation, String site) {
        return annotated(
                "@RedisSentinel on " + site,
                annotation.lifecycle(),
                IntStream.concat(
                                Arrays.stream(expandPorts(
                                        annotation.ports(), annotation.masters().length, annotation.replicas())),
                                annotation.sentinelPort() == 0
                                        ? IntStream.empty()
                                        : consecutivePorts(annotation.sentinelPort(), annotation.sentinels()))
                        .toArray(),
                annotation.customizer().length > 0 || annotation.sentinelPort() != 0,
                () -> DeclaredDeployment.Sentinels.of(
                        DeclaredSentinels.of(
                                annotation.masters(),
                                annotation.replicas(),
                                annotation.sentinels(),
                                annotation.quorum(),
                                annotation.downAfter(),
                                annotation.sentinelConfig(),
                                annotation.sentinelPort()),
                        DeclaredNodes.of(
                                        annotation.minReplicasToWrite(),
                                        annotation.config(),
                                        annotation.password(),
                                        annotation.ports())
                                .files(
                                        annotation.configFile(),
                                        annotation.aclFile(),
                                        annotation.initialData(),
                                        annotation.tlsFiles())
                                .version(annotation.version())
                                .journal(annotation.journal())
                                .tls(annotation.tls()),
                        annotation.customizer()));
    }

    /** Returns an annotation's request with another version, which its customizers must not change. */
    DeploymentRequest withVersion(ServerVersion version) {
        Supplier<DeclaredDeployment> changed = () -> declared().withVersion(version);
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
        return new DeploymentRequest(name, lifecycle, ports, checkedStarter, beforeClose, changed, isolated);
    }

    DeploymentLifecycle lifecycle() {
        return lifecycle;
    }

    /** Returns true if the deployment is unchanged until it is injected: it has no field, fixed ports or customizer. */
    boolean isIsolated() {
        return isolated;
    }

    /** Returns the fixed ports as names of locks. */
    List<String> portNames() {
        return Arrays.stream(ports).mapToObj(port -> "port " + port).toList();
    }

    /** Returns false for the request of an extension field. */
    boolean isAnnotated() {
        return declared != null;
    }

    boolean isPerRun() {
        return isAnnotated() && lifecycle == DeploymentLifecycle.PER_RUN;
    }

    /** Returns the declared values. Equal {@code PER_RUN} declarations share one deployment. */
    DeclaredDeployment declared() {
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
