package io.clusterjar.anyboot;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.junit5.RedisChaos;
import io.clusterjar.junit5.RedisStandalone;
import io.clusterjar.spring.BetweenTests;
import io.clusterjar.spring.EmbeddedRedisChaos;
import io.clusterjar.spring.EmbeddedRedisStandalone;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestExecutionListeners;
import org.springframework.test.context.TestExecutionListeners.MergeMode;
import org.springframework.test.context.junit.jupiter.SpringExtension;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;
import org.springframework.test.context.support.DependencyInjectionTestExecutionListener;

/** An annotation takes effect, or the test fails with the remedy. */
class IneffectiveAnnotationTest {
    abstract static class Case {
        @Test
        void test() {}
    }

    @SpringJUnitConfig(Object.class)
    abstract static class SpringCase extends Case {}

    @TestExecutionListeners(DependencyInjectionTestExecutionListener.class)
    abstract static class OwnListeners extends SpringCase {}

    @EmbeddedRedisStandalone
    static class NeedsNoListener extends OwnListeners {}

    static class WithChaos extends NeedsNoListener {
        @Test
        @EmbeddedRedisChaos
        void chaos() {}
    }

    @EmbeddedRedisStandalone(betweenTests = BetweenTests.RESET)
    static class WithCleanup extends OwnListeners {}

    @EmbeddedRedisStandalone(failOnFaultsLeft = true)
    static class Strict {}

    @ContextConfiguration(classes = Strict.class)
    static class WithStrictConfiguration extends OwnListeners {}

    @TestExecutionListeners(inheritListeners = false, mergeMode = MergeMode.MERGE_WITH_DEFAULTS)
    static class Merged extends WithCleanup {}

    @EmbeddedRedisChaos
    static class ChaosWithoutSpring extends Case {}

    @EmbeddedRedisStandalone
    static class RedisWithoutSpring extends Case {}

    @ContextConfiguration(classes = Object.class)
    static class RegisteredSpring extends RedisWithoutSpring {
        @RegisterExtension
        static final SpringExtension SPRING = new SpringExtension();
    }

    @EmbeddedRedisStandalone
    static class ChaosInSetUp extends SpringCase {
        @BeforeEach
        @EmbeddedRedisChaos
        void setUp() {}
    }

    @EmbeddedRedisStandalone
    @ContextConfiguration(classes = ChaosWithoutSpring.class)
    static class ChaosInConfiguration extends SpringCase {}

    @RedisStandalone
    static class JunitChaosInSetUp extends Case {
        @BeforeEach
        @RedisChaos
        void setUp() {}
    }

    private static void assertFails(Class<?> type, String remedy) {
        assertThat(Cases.failures(type)).hasSize(1).allSatisfy(it -> assertThat(it)
                .hasMessageContaining(remedy));
    }

    @ParameterizedTest
    @ValueSource(classes = {WithChaos.class, WithCleanup.class, WithStrictConfiguration.class})
    void shouldFailWhenTheDefaultListenersAreReplaced(Class<?> type) {
        assertFails(type, "MERGE_WITH_DEFAULTS");
    }

    @ParameterizedTest
    @ValueSource(classes = {ChaosWithoutSpring.class, RedisWithoutSpring.class})
    void shouldFailWhenTheClassIsNoSpringTest(Class<?> type) {
        assertFails(type, "Add @SpringBootTest");
    }

    @ParameterizedTest
    @ValueSource(classes = {ChaosInSetUp.class, ChaosInConfiguration.class, JunitChaosInSetUp.class})
    void shouldFailWhenChaosIsNotOnATest(Class<?> type) {
        assertFails(type, "move it to a test method");
    }

    @Test
    void shouldPassWhenTheAnnotationTakesEffect() {
        assertThat(Cases.failures(NeedsNoListener.class, Merged.class, RegisteredSpring.class))
                .isEmpty();
    }
}
