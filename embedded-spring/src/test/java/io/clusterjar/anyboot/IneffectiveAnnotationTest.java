package io.clusterjar.anyboot;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.junit5.RedisChaos;
import io.clusterjar.junit5.RedisStandalone;
import io.clusterjar.spring.BetweenTests;
import io.clusterjar.spring.EmbeddedRedisChaos;
import io.clusterjar.spring.EmbeddedRedisStandalone;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;
import org.springframework.test.context.BootstrapWith;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.TestExecutionListeners;
import org.springframework.test.context.TestExecutionListeners.MergeMode;
import org.springframework.test.context.junit.jupiter.SpringExtension;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;
import org.springframework.test.context.support.DefaultTestContextBootstrapper;
import org.springframework.test.context.support.DependencyInjectionTestExecutionListener;

/** A test fails if it lacks the cleanup or the faults that it asks for, but not for an unused annotation. */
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

    @EmbeddedRedisChaos
    static class RedundantChaosInSetUp extends ChaosInSetUp {}

    @EmbeddedRedisChaos
    static class RedundantChaosInConfiguration extends ChaosInConfiguration {}

    static class OverriddenSetUp extends ChaosInSetUp {
        @Override
        void setUp() {}
    }

    @RedisChaos
    static class RedundantJunitChaos extends JunitChaosInSetUp {}

    @RedisStandalone
    static class RedundantJunitRedis extends Case {
        @BeforeEach
        @RedisStandalone
        void setUp() {}
    }

    @EmbeddedRedisStandalone(betweenTests = BetweenTests.RESET)
    @EmbeddedRedisChaos
    abstract static class Annotated extends Case {}

    static class InheritsUnused extends Annotated {}

    @EmbeddedRedisChaos
    static class OwnChaosWithoutSpring extends Annotated {}

    @RedisStandalone
    static class SpringChaosOnJunitRedis extends ChaosWithoutSpring {}

    static class UnusedConfiguration extends OwnListeners {
        @Configuration
        static class Unused extends Strict {}
    }

    @Profile("inactive")
    static class Inactive extends Strict {}

    @ContextConfiguration(classes = Inactive.class)
    static class InactiveConfiguration extends OwnListeners {}

    static class NoCustomizers extends DefaultTestContextBootstrapper {
        @Override
        protected List<ContextCustomizerFactory> getContextCustomizerFactories() {
            return List.of();
        }
    }

    @BootstrapWith(NoCustomizers.class)
    @EmbeddedRedisStandalone
    static class WithoutCustomizers extends SpringCase {}

    @EmbeddedRedisStandalone(betweenTests = BetweenTests.RESET)
    static class CleanupWithoutCustomizers extends WithoutCustomizers {}

    @ContextConfiguration(classes = Object.class)
    @EmbeddedRedisStandalone
    static class OwnManager extends Case {
        final TestContextManager manager = new TestContextManager(getClass());

        @BeforeEach
        void prepare() throws Exception {
            manager.prepareTestInstance(this);
        }
    }

    @EmbeddedRedisStandalone(betweenTests = BetweenTests.RESET)
    static class OwnManagerSkipsCleanup extends OwnManager {}

    @EmbeddedRedisChaos
    static class OwnManagerSkipsChaos extends OwnManager {}

    @EmbeddedRedisStandalone(betweenTests = BetweenTests.RESET)
    @EmbeddedRedisChaos
    static class CompleteManager extends OwnManager {
        @BeforeEach
        void before(TestInfo test) throws Exception {
            manager.beforeTestMethod(this, test.getTestMethod().orElseThrow());
            manager.beforeTestExecution(this, test.getTestMethod().orElseThrow());
        }

        @AfterEach
        void after(TestInfo test) throws Exception {
            manager.afterTestExecution(this, test.getTestMethod().orElseThrow(), null);
            manager.afterTestMethod(this, test.getTestMethod().orElseThrow(), null);
        }
    }

    private static void assertFails(Class<?> type, String remedy) {
        assertThat(Cases.failures(type))
                .hasSize(1)
                .allSatisfy(it -> assertThat(it).hasMessageContaining(remedy));
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                WithChaos.class,
                WithCleanup.class,
                WithStrictConfiguration.class,
                WithoutCustomizers.class,
                CleanupWithoutCustomizers.class
            })
    void shouldFailWhenTheDefaultsAreReplaced(Class<?> type) {
        assertFails(type, "MERGE_WITH_DEFAULTS");
    }

    @ParameterizedTest
    @ValueSource(classes = {ChaosWithoutSpring.class, OwnChaosWithoutSpring.class, SpringChaosOnJunitRedis.class})
    void shouldFailWhenChaosIsOutsideASpringTest(Class<?> type) {
        assertFails(type, "Add @SpringBootTest");
    }

    @ParameterizedTest
    @ValueSource(classes = {ChaosInSetUp.class, ChaosInConfiguration.class, JunitChaosInSetUp.class})
    void shouldFailWhenChaosIsNotOnATest(Class<?> type) {
        assertFails(type, "move it to a test method");
    }

    @ParameterizedTest
    @ValueSource(classes = {OwnManagerSkipsCleanup.class, OwnManagerSkipsChaos.class, InheritsUnused.class})
    void shouldWarnWhenTheCleanupOrTheFaultsMayBeMissing(Class<?> type) {
        List<String> warnings = new ArrayList<>();
        Logger logger = Logger.getLogger("io.clusterjar.spring");
        Level level = logger.getLevel();
        logger.setLevel(Level.WARNING);
        logger.setFilter(entry -> !warnings.add(entry.getMessage()));
        try {
            assertThat(Cases.failures(type)).isEmpty();
        } finally {
            logger.setFilter(null);
            logger.setLevel(level);
        }

        assertThat(warnings).singleElement().asString().contains(type.getName());
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                NeedsNoListener.class,
                Merged.class,
                RegisteredSpring.class,
                OwnManager.class,
                CompleteManager.class
            })
    void shouldPassWhenTheAnnotationTakesEffect(Class<?> type) {
        assertThat(Cases.failures(type)).isEmpty();
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(
            classes = {
                RedisWithoutSpring.class,
                InheritsUnused.class,
                UnusedConfiguration.class,
                InactiveConfiguration.class,
                OverriddenSetUp.class,
                RedundantChaosInSetUp.class,
                RedundantChaosInConfiguration.class,
                RedundantJunitChaos.class,
                RedundantJunitRedis.class
            })
    void shouldPassWhenTheAnnotationIsUnusedOrRedundant(Class<?> type) {
        assertThat(Cases.failures(type)).isEmpty();
    }
}
