package io.clusterjar.junit4;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.EngineLimitException;
import io.clusterjar.RedisDeployment;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.After;
import org.junit.Assume;
import org.junit.AssumptionViolatedException;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Rule;
import org.junit.Test;
import org.junit.experimental.ParallelComputer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.runner.Description;
import org.junit.runner.JUnitCore;
import org.junit.runner.Result;
import org.junit.runner.RunWith;
import org.junit.runner.notification.Failure;
import org.junit.runners.Parameterized;
import org.junit.runners.Suite;
import org.junit.runners.model.Statement;

/** Runs the nested JUnit 4 classes. */
class RedisRuleTest {
    private static final String REPORT = "Redis state at test failure:";
    private static final Set<RedisDeployment> SEEN = ConcurrentHashMap.newKeySet();

    @BeforeEach
    void forgetDeployments() {
        SEEN.clear();
    }

    private static void assertPassed(Result result, int tests, int deployments) {
        assertThat(result.getFailures()).isEmpty();
        assertThat(result.getRunCount()).isEqualTo(tests);
        assertThat(SEEN).hasSize(deployments).allMatch(RedisDeployment::isClosed);
    }

    /** Each test needs a clean deployment, and leaves a key and a fault. */
    public abstract static class Destructive {
        abstract RedisDeployment deployment();

        @Test
        public void first() {
            writeAndCrash();
        }

        @Test
        public void second() {
            writeAndCrash();
        }

        private void writeAndCrash() {
            SEEN.add(deployment());
            ClusterNode master = deployment().node(0);
            assertThat(master.execute("INCR", "b")).isEqualTo(1L);
            master.crash();
        }
    }

    public static class Shared extends Destructive {
        @ClassRule
        @Rule
        public static final RedisRule<EmbeddedCluster> REDIS = RedisRule.of(EmbeddedCluster.builder());

        @BeforeClass
        public static void write() {
            REDIS.deployment().masterOf("b").execute("SET", "b", "7");
        }

        @Override
        RedisDeployment deployment() {
            return REDIS.deployment();
        }
    }

    @org.junit.jupiter.api.Test
    void shouldResetOneDeploymentWhenTheFieldHasBothAnnotations() {
        assertPassed(JUnitCore.runClasses(Shared.class), 2, 1);
        assertThatThrownBy(Shared.REDIS::deployment).hasMessageContaining("No deployment is running");
    }

    @org.junit.jupiter.api.Test
    void shouldRunParallelTestsOneAtATimeWhenTheyShareADeployment() {
        assertPassed(JUnitCore.runClasses(ParallelComputer.methods(), Shared.class), 2, 1);
    }

    public static class PerTest extends Destructive {
        @Rule
        public final RedisRule<EmbeddedSentinel> redis = RedisRule.of(EmbeddedSentinel.builder());

        @Override
        RedisDeployment deployment() {
            return redis.deployment();
        }
    }

    @org.junit.jupiter.api.Test
    void shouldStartADeploymentPerTestWhenTheFieldIsOnlyARule() {
        assertPassed(JUnitCore.runClasses(PerTest.class), 2, 2);
    }

    @RunWith(Suite.class)
    @Suite.SuiteClasses({Shared.class, AlsoShared.class})
    public static class Both {
        @ClassRule
        public static final RedisRule<EmbeddedCluster> REDIS = Shared.REDIS;
    }

    public static class AlsoShared extends Shared {
        @BeforeClass
        public static void write() {} // The previous class leaves a node down.
    }

    @org.junit.jupiter.api.Test
    void shouldShareADeploymentAmongTheClassesOfASuite() {
        assertPassed(JUnitCore.runClasses(Both.class), 4, 1);
    }

    @RunWith(Parameterized.class)
    public static class Failing {
        @ClassRule
        @Rule
        public static final RedisRule<EmbeddedCluster> REDIS =
                RedisRule.of(EmbeddedCluster.builder().replicas(1));

        @Parameterized.Parameter
        public String key;

        @Parameterized.Parameters(name = "{0}")
        public static List<String> keys() {
            return List.of("cart:42");
        }

        @Test(timeout = 120_000)
        public void isolatesAMaster() {
            EmbeddedCluster cluster = REDIS.deployment();
            cluster.network().isolate(cluster.masterOf(key));
            throw new AssertionError("on purpose");
        }

        @After
        public void failAgain() {
            throw new IllegalStateException("in cleanup");
        }
    }

    @org.junit.jupiter.api.Test
    void shouldAttachTheReportToTheFirstFailureOfATest() {
        List<Failure> failures = JUnitCore.runClasses(Failing.class).getFailures();

        assertThat(failures).extracting(Failure::getMessage).containsExactly("on purpose", "in cleanup");
        assertThat(failures.get(0).getTrace()).contains(REPORT, "node-2", "Full timeline: ", "isolatesAMaster");
        assertThat(failures.get(1).getTrace()).doesNotContain(REPORT);
    }

    public static class FailingSetUp {
        @ClassRule
        public static final RedisRule<EmbeddedRedis> REDIS = RedisRule.of(EmbeddedRedis.builder());

        @BeforeClass
        public static void fail() {
            SEEN.add(REDIS.deployment());
            throw new IllegalStateException("on purpose");
        }

        @Test
        public void neverRuns() {}
    }

    @org.junit.jupiter.api.Test
    void shouldReportAndCloseWhenTheClassFails() {
        assertThat(JUnitCore.runClasses(FailingSetUp.class).getFailures())
                .singleElement()
                .satisfies(failure -> assertThat(failure.getTrace()).contains("on purpose", REPORT));
        assertThat(SEEN).singleElement().matches(RedisDeployment::isClosed);
    }

    public static class Recording {
        @Rule
        public final RedisRule<EmbeddedRedis> redis = RedisRule.of(EmbeddedRedis.builder());

        @Test
        public void findsNoLostWrite() {
            assertThat(redis.deployment().lostWrites()).isEmpty(); // Throws unless requests are recorded.
        }

        @Test
        public void isSkipped() {
            Assume.assumeTrue(false);
        }
    }

    @org.junit.jupiter.api.Test
    void shouldRecordRequestsAndPassOnAssumptions() {
        Result result = JUnitCore.runClasses(Recording.class);

        assertThat(result.getFailures()).isEmpty();
        assertThat(result.getAssumptionFailureCount()).isEqualTo(1);
    }

    @org.junit.jupiter.api.Test
    void shouldSkipATestWhenTheEngineLacksAFeature() {
        try (EmbeddedRedis server = EmbeddedRedis.builder().start()) {
            RedisRule<EmbeddedRedis> rule =
                    RedisRule.of(EmbeddedRedis.builder().external(server.node(0).address()));
            Statement test = new Statement() {
                @Override
                public void evaluate() {
                    rule.deployment().node(0).crash();
                }
            };

            assertThatThrownBy(rule.apply(test, Description.createTestDescription(getClass(), "crashes"))::evaluate)
                    .isInstanceOf(AssumptionViolatedException.class)
                    .hasCauseInstanceOf(EngineLimitException.class);
        }
    }

    public static class NeedsItsSetUp extends Shared {
        @Test
        public void reads() {
            assertThat(REDIS.deployment().masterOf("b").execute("GET", "b")).isEqualTo("7");
        }
    }

    @org.junit.jupiter.api.Test
    void shouldReportTheCleanupWhenItHasRemovedAKeyOfTheClass() {
        assertThat(JUnitCore.runClasses(NeedsItsSetUp.class).getFailures())
                .singleElement()
                .satisfies(failure -> assertThat(failure.getTrace()).contains("before the first test: key 'b'\n"));
    }
}
