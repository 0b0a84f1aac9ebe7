package io.clusterjar.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.Await;
import io.clusterjar.BusMessageType;
import io.clusterjar.ClientView;
import io.clusterjar.ClusterClock;
import io.clusterjar.ClusterNode;
import io.clusterjar.Cut;
import io.clusterjar.DeploymentSpec;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.Endpoint;
import io.clusterjar.Journal;
import io.clusterjar.LocalClient;
import io.clusterjar.Messages;
import io.clusterjar.Network;
import io.clusterjar.NodeClock;
import io.clusterjar.NodeDisk;
import io.clusterjar.RedisDeployment;
import io.clusterjar.RequestPattern;
import io.clusterjar.Timeline;
import io.clusterjar.TimelineClient;
import io.clusterjar.When;
import io.clusterjar.check.History;
import io.clusterjar.check.LossContract;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.simulation.plan.FaultSpec;
import io.clusterjar.simulation.plan.Selector;
import io.clusterjar.simulation.plan.Topology;
import io.clusterjar.testing.PublicTypes;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Checks that every public method and constructor rejects null for a non-nullable parameter, and names the parameter.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class NullArgumentsTest {
    private final EmbeddedCluster cluster =
            EmbeddedCluster.builder().masters(1).replicas(1).startStepped(1);
    private final EmbeddedRedis redis = EmbeddedRedis.builder().startStepped(1);

    /** Receivers and non-null arguments, by type. */
    private final Map<Class<?>, Object> samples = new HashMap<>(Map.ofEntries(
            Map.entry(String.class, "x"),
            Map.entry(Duration.class, Duration.ofMillis(1)),
            Map.entry(Path.class, Path.of("x")),
            Map.entry(Object.class, "x"),
            Map.entry(Class.class, String.class),
            Map.entry(Throwable.class, new AssertionError("x")),
            Map.entry(Future.class, CompletableFuture.completedFuture("x")),
            Map.entry(EmbeddedCluster.class, cluster),
            Map.entry(RedisDeployment.class, cluster),
            Map.entry(EmbeddedRedis.class, redis),
            Map.entry(EmbeddedClusterBuilder.class, EmbeddedCluster.builder()),
            Map.entry(EmbeddedRedisBuilder.class, EmbeddedRedis.builder()),
            Map.entry(DeploymentSpec.class, EmbeddedRedis.builder().spec()),
            Map.entry(ClusterNode.class, cluster.node(0)),
            Map.entry(Endpoint.class, cluster.node(1)),
            Map.entry(Collection.class, List.of(cluster.node(0))),
            Map.entry(Network.class, cluster.network()),
            Map.entry(Network.Link.class, cluster.network().allLinks()),
            Map.entry(Messages.class, cluster.network().messages(BusMessageType.PING)),
            Map.entry(ClusterClock.class, cluster.clock()),
            Map.entry(NodeClock.class, cluster.node(0).clock()),
            Map.entry(NodeDisk.class, cluster.node(0).disk()),
            Map.entry(ClientView.class, cluster.clientView("z1")),
            Map.entry(Await.class, cluster.await()),
            Map.entry(Await.MasterAwait.class, cluster.await().masterOf("x")),
            Map.entry(Await.NodeAwait.class, cluster.await().node(cluster.node(0))),
            Map.entry(LocalClient.class, cluster.client()),
            Map.entry(Timeline.class, cluster.timeline()),
            Map.entry(TimelineClient.class, cluster.timeline().client("x")),
            Map.entry(
                    TimelineClient.Operation.class,
                    cluster.timeline().client("x").operation("x")),
            Map.entry(When.class, cluster.when(RequestPattern.anyRequest())),
            Map.entry(RequestPattern.class, RequestPattern.command("GET")),
            Map.entry(Journal.class, cluster.journal()),
            Map.entry(Cut.class, Cut.HOLD),
            Map.entry(Simulation.class, Simulation.of(EmbeddedCluster.builder())),
            Map.entry(Selector.class, Selector.parse("node-1")),
            Map.entry(FaultSpec.class, FaultSpec.parse("pause node-1")),
            Map.entry(FaultPlan.class, FaultPlan.NONE),
            Map.entry(Topology.class, new Topology(3, 1, 1000)),
            Map.entry(LossContract.class, LossContract.of(Duration.ofSeconds(1))),
            Map.entry(Optional.class, Optional.empty()),
            Map.entry(
                    SeedResult.class,
                    Simulation.of(EmbeddedCluster.builder().masters(1))
                            .duration(Duration.ofMillis(1))
                            .runSeed(1)),
            Map.entry(History.class, new History(() -> 0))));

    @AfterAll
    void close() {
        cluster.close();
        redis.close();
    }

    @Tag("slow")
    @Test
    void shouldNameTheParameterWhenItIsNull() {
        Collection<String> unchecked = new TreeSet<>();
        int tried = 0;
        for (Class<?> type : PublicTypes.all()) {
            for (Executable call : PublicTypes.calls(type)) {
                // Only simulations call the methods of sealed interfaces.
                Object target = type.isSealed() && type.isInterface() ? null : samples.get(type);
                boolean needsTarget = call instanceof Method && !Modifier.isStatic(call.getModifiers());
                for (int i = 0; i < call.getParameterCount(); i++) {
                    if (mayBeNull(call, i) || (needsTarget && target == null)) {
                        continue;
                    }
                    tried++;
                    String message = errorForNull(call, needsTarget ? target : null, i);
                    if (!message.contains(call.getParameters()[i].getName())) {
                        unchecked.add(signature(call) + " " + call.getParameters()[i].getName() + ": " + message);
                    }
                }
            }
        }

        assertThat(unchecked).isEmpty();
        assertThat(tried).isGreaterThan(200);
    }

    private static String signature(Executable call) {
        String type = call.getDeclaringClass().getName().replaceFirst(".*[.]", "");
        String name = call instanceof Method ? call.getName() : "new";
        return Arrays.stream(call.getParameterTypes())
                .map(Class::getSimpleName)
                .collect(Collectors.joining(", ", type + "." + name + "(", ")"));
    }

    private static boolean mayBeNull(Executable call, int parameter) {
        AnnotatedType type = call.getAnnotatedParameterTypes()[parameter];
        return call.getParameterTypes()[parameter].isPrimitive()
                || isNullable(type)
                || isNullable(call.getParameters()[parameter])
                || (call instanceof Method method && method.getName().equals("equals"));
    }

    private static boolean isNullable(AnnotatedElement element) {
        return element.isAnnotationPresent(Nullable.class);
    }

    /** Calls with parameter {@code which} set to null, and returns the error message. */
    private String errorForNull(Executable call, @Nullable Object target, int which) {
        Object[] arguments =
                Arrays.stream(call.getParameters()).map(this::sample).toArray();
        arguments[which] = null;
        try {
            if (call instanceof Constructor<?> constructor) {
                constructor.newInstance(arguments);
            } else {
                ((Method) call).invoke(target, arguments);
            }
            return "takes it";
        } catch (InvocationTargetException e) {
            Throwable thrown = e.getCause();
            return thrown instanceof NullPointerException || thrown instanceof IllegalArgumentException
                    ? checkMessage(thrown)
                    : "throws " + thrown;
        } catch (ReflectiveOperationException | RuntimeException e) {
            return "cannot be called: " + e;
        }
    }

    /**
     * Returns the message, unless it is the JVM's own "Cannot invoke ...", which also names variables but is not a
     * check.
     */
    private static String checkMessage(Throwable thrown) {
        String message = Objects.requireNonNullElse(thrown.getMessage(), "");
        return message.startsWith("Cannot ") ? "an accident" : message;
    }

    private Object sample(Parameter parameter) {
        Class<?> type = parameter.getType();
        if (type.isPrimitive()) {
            return Array.get(Array.newInstance(type, 1), 0).equals(false) ? false : one(type);
        } else if (type.isEnum()) {
            return type.getEnumConstants()[0];
        } else if (type.isArray()) {
            return Array.newInstance(type.getComponentType(), 0);
        } else if (samples.containsKey(type)) {
            return samples.get(type);
        } else if (type.isInterface() && !type.isSealed()) {
            return type == List.class
                    ? List.of()
                    : type == Map.class ? Map.of() : type == Set.class ? Set.of() : proxy(type);
        }
        return null;
    }

    private static Object one(Class<?> type) {
        Object array = Array.newInstance(type, 1);
        if (type == char.class) {
            return 'x';
        } else if (type == double.class) {
            return 1.0;
        } else if (type == float.class) {
            return 1f;
        }
        Array.setByte(array, 0, (byte) 1);
        return Array.get(array, 0);
    }

    private static Object proxy(Class<?> type) {
        return Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> switch (method.getName()) {
                    case "toString" -> type.getSimpleName();
                    case "hashCode" -> 1;
                    case "equals" -> false;
                    default -> method.getReturnType() == boolean.class ? true : null;
                });
    }
}
