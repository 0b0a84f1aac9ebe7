package io.clusterjar.junit5;

import io.clusterjar.EngineLimitException;
import io.clusterjar.RedisDeployment;
import io.clusterjar.integration.DeclaredDeployment;
import io.clusterjar.integration.DeclaredNodes;
import io.clusterjar.integration.DeclaredSentinels;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.opentest4j.TestAbortedException;

/** A request for a deployment. Its values are validated at start. */
final class DeploymentRequest {
    private static final int MAX_PORT = 65_535;

    private final String name;
    private final DeploymentLifecycle lifecycle;
    private final int[] ports;
    private final Supplier<? extends RedisDeployment> starter;
    private final Consumer<RedisDeployment> ender;
    private final @Nullable Supplier<DeclaredDeployment> declared;
    private final boolean hidden;

    /**
     * @param name the declaration site, for messages; unique within a context
     * @param ports the fixed ports
     * @param ender called before the deployment closes
     */
    DeploymentRequest(
            String name,
            DeploymentLifecycle lifecycle,
            int[] ports,
            Supplier<? extends RedisDeployment> starter,
            Consumer<RedisDeployment> ender) {
        this(name, lifecycle, ports, starter, ender, null, false);
    }

    private DeploymentRequest(
            String name,
            DeploymentLifecycle lifecycle,
            int[] ports,
            Supplier<? extends RedisDeployment> starter,
            Consumer<RedisDeployment> ender,
            @Nullable Supplier<DeclaredDeployment> declared,
            boolean hidden) {
        this.name = name;
        this.lifecycle = lifecycle;
        this.ports = ports;
        this.starter = starter;
        this.ender = ender;
        this.declared = declared;
        this.hidden = hidden;
    }

    private static DeploymentRequest annotated(
            String name,
            DeploymentLifecycle lifecycle,
            int[] ports,
            boolean open,
            Supplier<DeclaredDeployment> declared) {
        return new DeploymentRequest(
                name,
                lifecycle,
                ports,
                () -> declared.get().start(Instances::make),
                deployment -> {},
                declared,
                !open && ports.length == 0);
    }

    /** Expands a single port into consecutive ports for all nodes. */
    private static int[] taken(int[] told, int masters, int replicas) {
        return told.length == 1 ? following(told[0], masters * (1L + replicas)).toArray() : told;
    }

    private static IntStream following(int first, long count) {
        return IntStream.rangeClosed(first, (int) Math.min(first + count - 1, MAX_PORT));
    }

    static DeploymentRequest of(RedisCluster wanted, String place) {
        return annotated(
                "@RedisCluster on " + place,
                wanted.lifecycle(),
                taken(wanted.ports(), wanted.masters(), wanted.replicas()),
                wanted.customizer().length > 0,
                () -> DeclaredDeployment.Cluster.of(
                        wanted.masters(),
                        wanted.replicas(),
                        wanted.nodeTimeout(),
                        DeclaredNodes.of(
                                        wanted.minReplicasToWrite(), wanted.config(), wanted.password(), wanted.ports())
                                .journal(wanted.journal())
                                .tls(wanted.tls())
                                .engine(wanted.engine()),
                        wanted.customizer()));
    }

    static DeploymentRequest of(RedisStandalone wanted, String place) {
        return annotated(
                "@RedisStandalone on " + place,
                wanted.lifecycle(),
                taken(wanted.ports(), 1, wanted.replicas()),
                wanted.customizer().length > 0,
                () -> DeclaredDeployment.Standalone.of(
                        wanted.replicas(),
                        DeclaredNodes.of(
                                        wanted.minReplicasToWrite(), wanted.config(), wanted.password(), wanted.ports())
                                .journal(wanted.journal())
                                .tls(wanted.tls())
                                .engine(wanted.engine()),
                        wanted.customizer()));
    }

    static DeploymentRequest of(RedisSentinel wanted, String place) {
        return annotated(
                "@RedisSentinel on " + place,
                wanted.lifecycle(),
                IntStream.concat(
                                Arrays.stream(taken(wanted.ports(), wanted.masters().length, wanted.replicas())),
                                wanted.sentinelPort() == 0
                                        ? IntStream.empty()
                                        : following(wanted.sentinelPort(), wanted.sentinels()))
                        .toArray(),
                wanted.customizer().length > 0 || wanted.sentinelPort() != 0,
                () -> DeclaredDeployment.Sentinels.of(
                        DeclaredSentinels.of(
                                wanted.masters(),
                                wanted.replicas(),
                                wanted.sentinels(),
                                wanted.quorum(),
                                wanted.downAfter(),
                                wanted.sentinelConfig(),
                                wanted.sentinelPort()),
                        DeclaredNodes.of(
                                        wanted.minReplicasToWrite(), wanted.config(), wanted.password(), wanted.ports())
                                .journal(wanted.journal())
                                .tls(wanted.tls()),
                        wanted.customizer()));
    }

    DeploymentLifecycle lifecycle() {
        return lifecycle;
    }

    /** Returns true if the deployment is unchanged until it is injected: it has no field, fixed ports or customizer. */
    boolean isHidden() {
        return hidden;
    }

    int[] ports() {
        return ports.clone();
    }

    boolean isForTheRun() {
        return declared != null && lifecycle == DeploymentLifecycle.PER_RUN;
    }

    /** Returns the declared values. Equal {@code PER_RUN} declarations share one deployment. */
    DeclaredDeployment declared() {
        try {
            return Objects.requireNonNull(declared).get();
        } catch (IllegalArgumentException e) {
            throw new ExtensionConfigurationException(this + ": " + e.getMessage(), e);
        }
    }

    RedisDeployment start() {
        try {
            return starter.get();
        } catch (EngineLimitException e) {
            throw new TestAbortedException(this + ": " + e.getMessage(), e);
        } catch (IllegalArgumentException e) {
            throw new ExtensionConfigurationException(this + ": " + e.getMessage(), e);
        } catch (RuntimeException e) {
            throw new ExtensionConfigurationException(this + " could not be started: " + e.getMessage(), e);
        }
    }

    void end(RedisDeployment deployment) {
        ender.accept(deployment);
        deployment.close();
    }

    @Override
    public String toString() {
        return name;
    }
}
