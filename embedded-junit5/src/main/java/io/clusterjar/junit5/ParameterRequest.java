package io.clusterjar.junit5;

import io.clusterjar.ClientView;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.SentinelNode;
import io.clusterjar.junit5.Declarations.Declared;
import java.lang.annotation.Annotation;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;

/** A parameter to be resolved: its type and qualifiers, and the deployment that it is about. */
final class ParameterRequest {
    private final ParameterContext parameter;
    private final ExtensionContext context;
    private final RedisDeployment deployment;
    private final String source;

    /** About the deployment that is declared for the context, if one is. */
    ParameterRequest(ParameterContext parameter, ExtensionContext context, Optional<Declared> declared) {
        this.parameter = parameter;
        this.context = context;
        DeploymentHolder holder =
                declared.flatMap(wanted -> Deployments.of(context, wanted)).orElseThrow(() -> wrong(missing(declared)));
        this.deployment = holder.deployment();
        this.source = declared.orElseThrow().request().toString(); // the holder may have been started for another class
        checkQualifiers();
    }

    /**
     * About this deployment.
     *
     * @param source who asked for it, for messages
     */
    ParameterRequest(ParameterContext parameter, ExtensionContext context, RedisDeployment deployment, String source) {
        this.parameter = parameter;
        this.context = context;
        this.deployment = deployment;
        this.source = source;
        checkQualifiers();
    }

    private static String missing(Optional<Declared> declared) {
        return declared.map(wanted -> "there is none here, because " + wanted.request()
                        + " starts one for each test; ask for it in tests, @BeforeEach or @AfterEach")
                .orElse(
                        "neither @RedisCluster, @RedisStandalone nor @RedisSentinel stands on the method, its class or the classes "
                                + "around it, and no extension of ours is registered there");
    }

    private void checkQualifiers() {
        List<String> names = new ArrayList<>();
        for (Class<? extends Annotation> qualifier : List.of(Master.class, Replica.class, Node.class, View.class)) {
            if (parameter.isAnnotated(qualifier)) {
                names.add("@" + qualifier.getSimpleName());
            }
        }
        if (names.size() > 1) {
            throw wrong("has " + String.join(" and ", names) + ", of which it can have one");
        }
    }

    Class<?> type() {
        return parameter.getParameter().getType();
    }

    Parameter parameter() {
        return parameter.getParameter();
    }

    ExtensionContext context() {
        return context;
    }

    RedisDeployment deployment() {
        return deployment;
    }

    boolean isCluster() {
        return deployment() instanceof EmbeddedCluster;
    }

    /** Who asked for the deployment, for messages. */
    String source() {
        return source;
    }

    /** The cluster, for a parameter that {@code what} describes. */
    EmbeddedCluster cluster(String what, String remedy) {
        if (deployment() instanceof EmbeddedCluster cluster) {
            return cluster;
        }
        if (deployment() instanceof EmbeddedSentinel) {
            throw wrong(what + " needs a cluster, but " + source + " gives masters with sentinels; "
                    + "ask for EmbeddedSentinel");
        }
        throw wrong(what + " needs a cluster, but " + source + " gives a standalone deployment; " + remedy);
    }

    /** The node that a qualifier names. */
    Optional<ClusterNode> node() {
        Optional<Master> master = parameter.findAnnotation(Master.class);
        if (master.isPresent()) {
            if (deployment() instanceof EmbeddedSentinel redis) {
                return Optional.of(named(() -> redis.masterNamed(master.get().value())));
            }
            return Optional.of(named(() -> cluster("@Master", "ask for it with @Node(\"node-1\")")
                    .masterOf(master.get().value())));
        }
        Optional<Replica> replica = parameter.findAnnotation(Replica.class);
        if (replica.isPresent()) {
            if (deployment() instanceof EmbeddedSentinel redis) {
                return Optional.of(named(() -> firstReplica(redis, replica.get().value())));
            }
            return Optional.of(named(() -> cluster("@Replica", "ask for one with @Node(\"node-2\")")
                    .replicaOf(replica.get().value())));
        }
        return parameter
                .findAnnotation(Node.class)
                .map(node -> named(() -> deployment().node(node.value())));
    }

    private static ClusterNode firstReplica(EmbeddedSentinel redis, String master) {
        return redis.replicasOf(redis.masterNamed(master)).stream()
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(master + " has no running replica"));
    }

    /** The sentinel that {@code @Node} names, or the first one. */
    SentinelNode sentinel(EmbeddedSentinel redis) {
        String name = parameter.findAnnotation(Node.class).map(Node::value).orElse("sentinel-1");
        return redis.sentinels().stream()
                .filter(sentinel -> sentinel.name().equals(name))
                .findFirst()
                .orElseThrow(() -> wrong("sentinel=" + name + " is none of " + redis.sentinels()));
    }

    /** Whether a qualifier names a node, and not a master by its name. */
    boolean isOfANode() {
        return parameter.isAnnotated(Node.class) || parameter.isAnnotated(Replica.class);
    }

    /** The name that {@code @Master} has, which sentinels know. */
    Optional<String> masterName() {
        return parameter.findAnnotation(Master.class).map(Master::value);
    }

    /** The view that a qualifier names. */
    Optional<ClientView> view() {
        return parameter
                .findAnnotation(View.class)
                .map(view -> named(() -> deployment().clientView(view.value())));
    }

    private <T> T named(Supplier<T> search) {
        try {
            return search.get();
        } catch (IllegalArgumentException | IllegalStateException e) {
            throw new ParameterResolutionException(text(String.valueOf(e.getMessage())), e);
        }
    }

    ParameterResolutionException wrong(String why) {
        return new ParameterResolutionException(text(why));
    }

    private String text(String why) {
        return "parameter " + parameter.getParameter() + " of "
                + parameter.getDeclaringExecutable().getName() + ": " + why;
    }
}
