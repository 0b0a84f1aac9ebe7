package io.clusterjar.junit5;

import io.clusterjar.ClientView;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.SentinelNode;
import io.clusterjar.StableEndpoint;
import io.clusterjar.frameworks.DeploymentMode;
import io.clusterjar.frameworks.recovery.ClientRecovery;
import io.clusterjar.frameworks.recovery.RecoverableClient;
import io.clusterjar.internal.report.InlineState;
import io.clusterjar.junit5.DeploymentAnnotations.Declaration;
import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;

/** A parameter to resolve, with its qualifiers and its deployment. */
final class ParameterRequest {
    private final ParameterContext parameter;
    private final ResourceScope scope;
    private final RedisDeployment deployment;
    private final String source;

    /** The deployment's holder if the value outlives a test, and otherwise null. */
    private final @Nullable DeploymentHolder sharedHolder;

    ParameterRequest(ParameterContext parameter, ExtensionContext context, Optional<Declaration> declared) {
        this.parameter = parameter;
        this.scope = new ResourceScope(context);
        DeploymentHolder holder = declared.flatMap(declaration -> DeploymentStore.of(context, declaration))
                .orElseThrow(() -> error(missingReason(declared)));
        this.deployment = holder.deployment();
        this.sharedHolder = DeploymentStore.isTest(context) ? null : holder;
        if (sharedHolder != null && parameter.getDeclaringExecutable() instanceof Constructor) {
            holder.resetIfUsed(); // A per-class instance precedes the class's callbacks.
        }
        this.source = declared.orElseThrow().request().toString(); // the holder may have been started for another class
        checkQualifiers();
    }

    /** @param source the declaration site, for messages */
    ParameterRequest(ParameterContext parameter, ExtensionContext context, RedisDeployment deployment, String source) {
        this.parameter = parameter;
        this.scope = new ResourceScope(context);
        this.deployment = deployment;
        this.source = source;
        this.sharedHolder = null;
        checkQualifiers();
    }

    private static String missingReason(Optional<Declaration> declared) {
        return declared.map(declaration -> "no deployment is running, because " + declaration.request()
                        + " starts one per test; declare the parameter on a test, @BeforeEach or @AfterEach")
                .orElse("no deployment is declared; annotate the method or class with @RedisCluster, "
                        + "@RedisStandalone or @RedisSentinel, or register an extension");
    }

    private void checkQualifiers() {
        List<String> names = new ArrayList<>();
        for (Class<? extends Annotation> qualifier : List.of(Master.class, Replica.class, Node.class, View.class)) {
            if (parameter.isAnnotated(qualifier)) {
                names.add("@" + qualifier.getSimpleName());
            }
        }
        if (names.size() > 1) {
            throw error("has " + String.join(" and ", names) + "; use only one");
        }
    }

    Class<?> type() {
        return parameter.getParameter().getType();
    }

    boolean isOnClusterClock() {
        return parameter.isAnnotated(OnClusterClock.class);
    }

    ParameterResolutionException unsupportedOnClusterClock() {
        return error("@OnClusterClock supports only java.time.Clock and Lettuce clients");
    }

    Parameter parameter() {
        return parameter.getParameter();
    }

    /** Returns the scope that owns the resolved value. */
    ResourceScope scope() {
        return scope;
    }

    /** Makes each reset recover a client that outlives a test. Returns null for the client of one test. */
    ClientRecovery.@Nullable Registration registerIfShared(RecoverableClient client) {
        Executable owner = parameter.getDeclaringExecutable();
        return sharedHolder == null
                ? null
                : sharedHolder.register("the " + type().getSimpleName() + " parameter of " + owner, client);
    }

    RedisDeployment deployment() {
        return deployment;
    }

    DeploymentMode mode() {
        return DeploymentMode.of(deployment);
    }

    boolean isCluster() {
        return mode() == DeploymentMode.CLUSTER;
    }

    /** Returns the declaration site, for messages. */
    String source() {
        return source;
    }

    /** Returns the cluster, or throws an exception that names {@code feature} and {@code remedy}. */
    EmbeddedCluster cluster(String feature, String remedy) {
        if (!isCluster()) {
            throw error(feature + " requires a cluster, but " + source + " starts " + mode().phrase() + "; "
                    + (mode() == DeploymentMode.SENTINEL ? "use EmbeddedSentinel" : remedy));
        }
        return (EmbeddedCluster) deployment;
    }

    /** Returns the Sentinel deployment, or throws an exception if it has another topology. */
    EmbeddedSentinel sentinelDeployment() {
        if (mode() != DeploymentMode.SENTINEL) {
            throw error("requires sentinels, but " + source + " starts none; use @RedisSentinel");
        }
        return (EmbeddedSentinel) deployment;
    }

    /** The value of {@link Master} and {@link Replica} is a master name with Sentinel, and otherwise a key. */
    Optional<ClusterNode> node() {
        boolean byName = mode() == DeploymentMode.SENTINEL;
        Optional<String> master = masterName();
        if (master.isPresent()) {
            return Optional.of(lookUp(() -> byName
                    ? sentinelDeployment().masterNamed(master.get())
                    : cluster("@Master", "use @Node(\"node-1\")").masterOf(master.get())));
        }
        Optional<String> replica = parameter.findAnnotation(Replica.class).map(Replica::value);
        if (replica.isPresent()) {
            return Optional.of(lookUp(() -> byName
                    ? firstReplica(sentinelDeployment(), replica.get())
                    : cluster("@Replica", "use @Node(\"node-2\")").replicaOf(replica.get())));
        }
        return parameter
                .findAnnotation(Node.class)
                .map(node -> lookUp(() -> deployment().node(node.value())));
    }

    private static ClusterNode firstReplica(EmbeddedSentinel redis, String master) {
        return redis.replicasOf(redis.masterNamed(master)).stream()
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        master + " has no running replica. Restart one, or configure replicas = 1"));
    }

    SentinelNode sentinel(EmbeddedSentinel redis) {
        String name = parameter.findAnnotation(Node.class).map(Node::value).orElse("sentinel-1");
        return redis.sentinels().stream()
                .filter(sentinel -> sentinel.name().equals(name))
                .findFirst()
                .orElseThrow(() -> error("sentinel=" + name + " is not one of " + redis.sentinels()));
    }

    /** Returns true if a qualifier selects a fixed node rather than a master name. */
    boolean selectsFixedNode() {
        return parameter.isAnnotated(Node.class) || parameter.isAnnotated(Replica.class);
    }

    /** Returns the stable endpoint that {@code @Node} names, if it names one. */
    Optional<StableEndpoint> namedEndpoint() {
        return parameter
                .findAnnotation(Node.class)
                .flatMap(node -> deployment().stableEndpoints().stream()
                        .filter(endpoint -> endpoint.name().equals(node.value()))
                        .findFirst());
    }

    Optional<String> masterName() {
        return parameter.findAnnotation(Master.class).map(Master::value);
    }

    Optional<ClientView> view() {
        return parameter
                .findAnnotation(View.class)
                .map(view -> lookUp(() -> deployment().clientView(view.value())));
    }

    private <T> T lookUp(Supplier<T> lookup) {
        try {
            return lookup.get();
        } catch (IllegalArgumentException | IllegalStateException e) {
            String reason = InlineState.strip(String.valueOf(e.getMessage())); // The report adds the state.
            throw new ParameterResolutionException(message(reason), e);
        }
    }

    ParameterResolutionException error(String reason) {
        return new ParameterResolutionException(message(reason));
    }

    private String message(String reason) {
        return "parameter " + parameter.getParameter() + " of "
                + parameter.getDeclaringExecutable().getName() + ": " + reason;
    }
}
