package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import java.lang.reflect.Method;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestContextManager;

/** A failure report names what cleanups have removed of the set-up of the application and of the test's class. */
class RemovedStartupStateTest {
    private static final String GROUP = "classpath:consumer-group.redis";

    static class Startup {
        Startup(EmbeddedRedis redis) {
            redis.node(0).execute("SET", "rate", "10");
            redis.node(0).execute("CONFIG", "SET", "notify-keyspace-events", "Ex");
        }
    }

    @ContextConfiguration(classes = Startup.class)
    abstract static class Case {
        void test() {}
    }

    @EmbeddedRedisStandalone(initialData = GROUP)
    static class Keeps extends Case {}

    @EmbeddedRedisStandalone(initialData = GROUP, betweenTests = BetweenTests.EMPTY)
    static class Empties extends Case {}

    @EmbeddedRedisStandalone(initialData = GROUP, betweenTests = BetweenTests.RESET)
    static class Resets extends Case {}

    /** Runs a class with one failing test, and returns its report. */
    private static String reportOf(Case instance, String... beforeAll) throws Exception {
        TestContextManager manager = new TestContextManager(instance.getClass());
        Method test = Case.class.getDeclaredMethod("test");
        Throwable failure = new AssertionError("missing");
        manager.beforeTestClass();
        ClusterNode node = manager.getTestContext()
                .getApplicationContext()
                .getBean(EmbeddedRedis.class)
                .node(0);
        node.execute(beforeAll);
        manager.beforeTestMethod(instance, test);
        node.execute("SET", "leftover", "1");
        manager.afterTestMethod(instance, test, failure);
        manager.afterTestClass();
        return failure.getSuppressed()[0].getMessage();
    }

    @AfterEach
    void closeContext() {
        new TestContextManager(Keeps.class).getTestContext().markApplicationContextDirty(null);
    }

    @Test
    void shouldNameOnlyWhatIsGoneWhenClassesWithDifferentCleanupsShareAContext() throws Exception {
        assertThat(reportOf(new Keeps(), "PING")).doesNotContain("a cleanup");
        assertThat(reportOf(new Empties(), "PING")).contains("before the first test: key 'rate'\n", "initialData");
        assertThat(reportOf(new Resets(), "SET", "fixture", "1"))
                .contains("before the first test: key 'fixture', 'rate'; setting 'notify-keyspace-events'\n");
    }
}
