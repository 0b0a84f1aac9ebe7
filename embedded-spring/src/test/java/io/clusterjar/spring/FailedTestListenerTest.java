package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.frameworks.DeploymentState;
import java.lang.reflect.Method;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.opentest4j.TestAbortedException;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.core.env.Environment;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestContextManager;

/** The report of a failed test: the cluster state, and advice for a client that is not configured for failovers. */
class FailedTestListenerTest {
    private static final String REFRESH = "spring.data.redis.lettuce.cluster.refresh.period";

    abstract static class Case {
        @Autowired
        EmbeddedCluster cluster;

        @Autowired
        Environment environment;

        @Autowired
        StringRedisTemplate redis;

        void test() {}
    }

    @SpringBootTest(classes = SampleApplication.class)
    @EmbeddedRedisCluster(replicas = 1)
    @DirtiesContext
    static class Unprepared extends Case {}

    @SpringBootTest(
            classes = SampleApplication.class,
            properties = {"spring.data.redis.timeout=5s", REFRESH + "=5s"})
    @EmbeddedRedisCluster(replicas = 1)
    @DirtiesContext
    static class Prepared extends Case {}

    /** Fails a test of the instance's class, optionally after a failover, and returns the attached report. */
    private static String reportOf(Case instance, boolean afterFailover) throws Exception {
        TestContextManager manager = new TestContextManager(instance.getClass());
        Method test = Case.class.getDeclaredMethod("test");
        Throwable failure = new AssertionError("the cart is empty");
        manager.beforeTestClass();
        try {
            manager.prepareTestInstance(instance);
            manager.beforeTestMethod(instance, test);
            manager.beforeTestExecution(instance, test);
            if (afterFailover) {
                instance.redis.hasKey("cart:42");
                ClusterNode old = instance.cluster.masterOf("cart:42");
                old.crash();
                instance.cluster.await().fastForward().masterOf("cart:42").isNot(old);
            }
            manager.afterTestExecution(instance, test, failure);
            manager.afterTestMethod(instance, test, failure);
        } finally {
            manager.afterTestClass();
        }
        return Stream.of(failure.getSuppressed())
                .filter(DeploymentState.class::isInstance)
                .map(Throwable::getMessage)
                .reduce("", String::concat);
    }

    @Test
    void shouldReportTheClusterStateAndMissingClientSettings() throws Exception {
        Unprepared instance = new Unprepared();

        String report = reportOf(instance, true);

        assertThat(report)
                .containsOnlyOnce("active: crash node-")
                .contains("a failover occurred", "spring.data.redis.timeout=2s", Unprepared.class.getName());
        assertThat(instance.environment.containsProperty("spring.data.redis.timeout"))
                .isFalse();
    }

    @Test
    void shouldWriteAPagePerFailureButNotForAbortedTests() throws Exception {
        TestContextManager manager = new TestContextManager(Prepared.class);
        Prepared instance = new Prepared();
        Method test = Case.class.getDeclaredMethod("test");
        manager.prepareTestInstance(instance);
        Throwable first = new AssertionError("first");
        Throwable second = new AssertionError("second");
        Throwable concurrent = new AssertionError("in another thread");

        manager.afterTestExecution(instance, test, first);
        manager.afterTestExecution(instance, test, second);
        Thread thread = new Thread(() -> afterTestExecution(manager, instance, test, concurrent));
        thread.start();
        thread.join();

        assertThat(first.getSuppressed()[0]).hasMessageContaining("test.html");
        assertThat(second.getSuppressed()[0]).hasMessageContaining("test-2.html");
        assertThat(concurrent.getSuppressed()[0]).hasMessageContaining("test-3.html");

        Throwable assumption = new TestAbortedException("not here");
        manager.afterTestExecution(instance, test, assumption);
        assertThat(assumption).hasNoSuppressedExceptions();
        manager.afterTestClass();
    }

    private static void afterTestExecution(
            TestContextManager manager, Object instance, Method test, Throwable failure) {
        try {
            manager.afterTestExecution(instance, test, failure);
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Tag("slow")
    @Test
    void shouldGiveNoAdviceWhenThereIsNothingToAdvise() throws Exception {
        assertThat(reportOf(new Unprepared(), false)).contains("faults: none").doesNotContain("a failover");
        assertThat(reportOf(new Prepared(), true)).contains("crash node-").doesNotContain("a failover");
    }
}
