package io.clusterjar.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.frameworks.DeploymentDescription;
import java.lang.annotation.Annotation;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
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
                annotation -> new SimulationRequest(annotation, "").description(),
                "seeds",
                "faults",
                "duration",
                "invariants",
                "setup");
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
