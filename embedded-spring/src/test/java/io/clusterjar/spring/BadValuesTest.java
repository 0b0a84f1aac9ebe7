package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.NodeEngine;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestContextManager;

/**
 * Invalid attributes are rejected before anything starts. The message names the class, the annotation and the value.
 */
class BadValuesTest {
    static Stream<Arguments> badValues() {
        return Stream.of(
                Arguments.of(NoMasters.class, "masters=0 is not within 1 to"),
                Arguments.of(NegativeReplicas.class, "replicas=-1 is not within 0 to"),
                Arguments.of(UnitlessTimeout.class, "nodeTimeout=\"500\" is not a duration such as 200us, 250ms"),
                Arguments.of(NoTimeout.class, "nodeTimeout=0s must be at least 1ms"),
                Arguments.of(NegativeMinReplicas.class, "minReplicasToWrite=-1 must be 0 or more"),
                Arguments.of(UnknownParameter.class, "maxmemory-policy"),
                Arguments.of(NotAPair.class, "config=\"appendonly\" must have the form \"name=value\""),
                Arguments.of(Twice.class, "config sets repl-backlog-size twice"),
                Arguments.of(TwoPasswords.class, "password and requirepass in config are both set"),
                Arguments.of(TwoEngines.class, "engine=[EMBEDDED, PROCESS] must contain at most one engine"),
                Arguments.of(BadPort.class, "ports=70000 is not within 1 to 65535"),
                Arguments.of(StandaloneReplicas.class, "@EmbeddedRedisStandalone"));
    }

    @ParameterizedTest
    @MethodSource("badValues")
    void shouldNameClassAndValueWhenAValueIsInvalid(Class<?> testClass, String message) {
        assertThatThrownBy(() -> new TestContextManager(testClass))
                .hasStackTraceContaining(testClass.getName())
                .hasStackTraceContaining(message);
    }

    @ParameterizedTest
    @MethodSource("io.clusterjar.spring.BadValuesTest#bothKinds")
    void shouldRefuseAClassWithBothAnnotations(Class<?> testClass) {
        assertThatThrownBy(() -> new TestContextManager(testClass))
                .hasStackTraceContaining(
                        testClass.getName() + " has @EmbeddedRedisCluster and @EmbeddedRedisStandalone");
    }

    static Stream<Class<?>> bothKinds() {
        return Stream.of(Both.class, BothByInheritance.class);
    }

    @ContextConfiguration
    @EmbeddedRedisCluster(masters = 0)
    static class NoMasters {}

    @ContextConfiguration
    @EmbeddedRedisCluster(replicas = -1)
    static class NegativeReplicas {}

    @ContextConfiguration
    @EmbeddedRedisCluster(nodeTimeout = "500")
    static class UnitlessTimeout {}

    @ContextConfiguration
    @EmbeddedRedisCluster(nodeTimeout = "0s")
    static class NoTimeout {}

    @ContextConfiguration
    @EmbeddedRedisCluster(minReplicasToWrite = -1)
    static class NegativeMinReplicas {}

    @ContextConfiguration
    @EmbeddedRedisCluster(config = "maxmemory-polisy=allkeys-lru")
    static class UnknownParameter {}

    @ContextConfiguration
    @EmbeddedRedisCluster(config = "appendonly")
    static class NotAPair {}

    @ContextConfiguration
    @EmbeddedRedisCluster(config = {"repl-backlog-size=1mb", "repl-backlog-size=2mb"})
    static class Twice {}

    @ContextConfiguration
    @EmbeddedRedisCluster(password = "a", config = "RequirePass=b")
    static class TwoPasswords {}

    @ContextConfiguration
    @EmbeddedRedisCluster(engine = {NodeEngine.EMBEDDED, NodeEngine.PROCESS})
    static class TwoEngines {}

    @ContextConfiguration
    @EmbeddedRedisCluster(ports = 70000)
    static class BadPort {}

    @ContextConfiguration
    @EmbeddedRedisStandalone(replicas = -1)
    static class StandaloneReplicas {}

    @ContextConfiguration
    @EmbeddedRedisCluster
    @EmbeddedRedisStandalone
    static class Both {}

    @EmbeddedRedisStandalone
    static class BothByInheritance extends WithCluster {}

    @ContextConfiguration
    @EmbeddedRedisCluster
    static class WithCluster {}
}
