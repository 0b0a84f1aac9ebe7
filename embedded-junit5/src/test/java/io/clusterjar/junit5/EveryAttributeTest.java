package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.RedisModule;
import io.clusterjar.ServerVersion;
import io.clusterjar.frameworks.DeploymentDescription;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every attribute of a deployment annotation reaches the description, unless JUnit itself reads it. */
class EveryAttributeTest {
    @ParameterizedTest
    @ValueSource(classes = {RedisCluster.class, RedisStandalone.class, RedisSentinel.class})
    void shouldBindEveryAttribute(Class<? extends Annotation> type) {
        assertBound(
                type,
                annotation -> DeploymentAnnotations.request(annotation, "").declared(),
                "lifecycle");
    }

    @Test
    void shouldBindEveryAttributeOfASimulation() {
        assertBound(
                SimulatedCluster.class,
                SimulatedClusterExtension::description,
                "seeds",
                "faults",
                "duration",
                "invariants",
                "setup",
                "waive");
    }

    @Test
    void shouldChangeTheDeploymentWithEveryMethodOfAnExtensionBuilder(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("redis.conf"), "user shop on >secret");
        Map<Class<?>, Object> examples = Map.of(
                int.class,
                5,
                String.class,
                file.toString(),
                Path.class,
                file,
                String[].class,
                new String[] {"orders"},
                Duration.class,
                Duration.ofDays(30),
                RedisModule[].class,
                new RedisModule[] {RedisModule.JSON},
                ServerVersion.class,
                ServerVersion.VALKEY_9_1);
        List<Supplier<RegisteredExtension.Builder<?, ?>>> factories = List.of(
                RedisClusterExtension::builder, RedisStandaloneExtension::builder, RedisSentinelExtension::builder);
        for (Supplier<RegisteredExtension.Builder<?, ?>> factory : factories) {
            for (Method method : factory.get().getClass().getMethods()) {
                String name = method.getName();
                if (method.getDeclaringClass() != Object.class
                        && !List.of("build", "customize", "lifecycle").contains(name)) {
                    RegisteredExtension.Builder<?, ?> builder = factory.get();
                    Object[] arguments = Stream.of(method.getParameterTypes())
                            .map(examples::get)
                            .toArray();
                    method.invoke(
                            builder,
                            name.equals("config")
                                    ? new Object[] {"hz", "20"}
                                    : name.equals("quorum") ? new Object[] {1} : arguments);

                    assertThat(builder.builderFactory().get().spec())
                            .as("%s", method)
                            .isNotEqualTo(factory.get().builderFactory().get().spec());
                }
            }
        }
    }

    private static <A extends Annotation> void assertBound(
            Class<A> type, Function<A, DeploymentDescription> bind, String... others) {
        DeploymentDescription defaults = bind.apply(AnnotationVariants.defaults(type));
        AnnotationVariants.of(type).forEach((name, annotation) -> {
            DeploymentDescription description = bind.apply(annotation);

            assertThat(bind.apply(annotation)).as(name).isEqualTo(description).hasSameHashCodeAs(description);
            if (List.of(others).contains(name)) {
                assertThat(description).as(name).isEqualTo(defaults);
            } else if (name.equals("customizer")) {
                assertThat(description.customizers()).hasSize(1);
            } else {
                assertThat(description.get(name)).as(name).isNotNull().isNotEqualTo(defaults.get(name));
            }
        });
    }
}
