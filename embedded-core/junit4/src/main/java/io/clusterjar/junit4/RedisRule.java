package io.clusterjar.junit4;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.EmbeddedSentinelBuilder;
import io.clusterjar.EngineLimitException;
import io.clusterjar.FailureReport;
import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.DeclaredChaos;
import io.clusterjar.frameworks.FailedTest;
import io.clusterjar.frameworks.FrameworkDefaults;
import io.clusterjar.frameworks.RemovedSetUp;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.AssumptionViolatedException;
import org.junit.rules.TestRule;
import org.junit.runner.Description;
import org.junit.runners.model.MultipleFailureException;
import org.junit.runners.model.Statement;

/**
 * A rule that runs a deployment for JUnit 4.12 or later, and attaches the {@linkplain FailureReport failure report} to
 * failed tests.
 *
 * <pre>
 * &#64;ClassRule
 * &#64;Rule
 * public static final RedisRule&lt;EmbeddedCluster&gt; REDIS = RedisRule.of(EmbeddedCluster.builder().replicas(1));
 * </pre>
 *
 * <ul>
 *   <li>With both annotations, the tests of the class share a deployment, which is {@linkplain RedisDeployment#reset()
 *       reset} before each test. The reset also removes data that {@code @BeforeClass} wrote.
 *   <li>With only {@code @Rule}, each test gets a new deployment.
 *   <li>With only {@code @ClassRule}, JUnit does not pass the tests to the rule, so there is no reset, and only failures
 *       of {@code @BeforeClass} and {@code @AfterClass} get a report.
 * </ul>
 *
 * <p>A reset makes Redisson clients load their scripts again, unless {@code clusterjar.recover-clients} is false.
 *
 * <p>The deployment records requests unless its builder or {@code clusterjar.record-requests} turns that off. An
 * {@link EngineLimitException} skips the test. The rule is thread-safe: parallel tests that use the same instance run
 * one at a time, and each waits at most 10 minutes for its turn.
 *
 * @param <D> the type of the deployment
 * @since 0.1.0
 */
public final class RedisRule<D extends RedisDeployment> implements TestRule {
    private static final Duration MAX_WAIT = Duration.ofMinutes(10);

    private final Supplier<D> starter;
    private final ReentrantLock turn = new ReentrantLock(true);

    /** Guarded by {@code this}, like {@link #users}. */
    private @Nullable D running;

    private volatile @Nullable RemovedSetUp removedSetUp;

    /** The number of suites, classes and tests in progress. The last one closes the deployment. */
    private int users;

    private RedisRule(Supplier<D> starter) {
        this.starter = starter;
    }

    /** Returns a rule for a cluster. It reads the builder at each start. */
    public static RedisRule<EmbeddedCluster> of(EmbeddedClusterBuilder builder) {
        return new RedisRule<>(builder::start);
    }

    /** Returns a rule for a standalone deployment. It reads the builder at each start. */
    public static RedisRule<EmbeddedRedis> of(EmbeddedRedisBuilder builder) {
        return new RedisRule<>(builder::start);
    }

    /** Returns a rule for a Sentinel deployment. It reads the builder at each start. */
    public static RedisRule<EmbeddedSentinel> of(EmbeddedSentinelBuilder builder) {
        return new RedisRule<>(builder::start);
    }

    /**
     * Returns the running deployment. The rule closes it.
     *
     * @throws IllegalStateException if JUnit has not applied the rule yet, or the deployment is already closed
     */
    public synchronized D deployment() {
        if (running == null) {
            throw new IllegalStateException("No deployment is running: it is available from @BeforeClass for a"
                    + " @ClassRule field, and from @Before for a @Rule field");
        }
        return running;
    }

    @Override
    public Statement apply(Statement base, Description description) {
        return new Statement() {
            @Override
            public void evaluate() throws Throwable {
                try {
                    if (description.getMethodName() == null) {
                        run(base, description);
                    } else {
                        runAlone(base, description);
                    }
                } catch (EngineLimitException limit) {
                    throw new AssumptionViolatedException(String.valueOf(limit.getMessage()), limit);
                }
            }
        };
    }

    private void runAlone(Statement test, Description description) throws Throwable {
        if (!turn.tryLock(MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
            throw new IllegalStateException("Timed out after " + MAX_WAIT.toMinutes() + " minutes waiting for the"
                    + " deployment, which another test uses; give each parallel test its own RedisRule");
        }
        try {
            run(test, description);
        } finally {
            turn.unlock();
        }
    }

    private void run(Statement base, Description description) throws Throwable {
        boolean wasRunning = acquire();
        D deployment = deployment();
        RemovedSetUp removed = Objects.requireNonNull(removedSetUp);
        Class<?> type = Objects.requireNonNullElse(description.getTestClass(), RedisRule.class);
        try {
            if (description.getMethodName() == null) {
                removed.beforeClass(type);
            } else if (wasRunning) {
                removed.observe(type, deployment::reset);
            } else {
                removed.beforeTest(type, false);
            }
            base.evaluate();
            DeclaredChaos.throwUnreported(deployment);
        } catch (Throwable failure) {
            String name = Objects.requireNonNullElse(description.getMethodName(), "class");
            report(
                    failure,
                    new FailedTest(type, name, name),
                    new FailedTest.Subject("", deployment, removed.reportLines(type)));
            throw failure;
        } finally {
            release();
        }
    }

    /** Starts the deployment unless it is running. Returns true if it was running. */
    private synchronized boolean acquire() {
        if (users == 0) {
            running = FrameworkDefaults.start(_ -> null, starter);
            removedSetUp = new RemovedSetUp(running);
        }
        return users++ > 0;
    }

    private synchronized void release() {
        if (--users == 0) {
            D last = deployment();
            running = null;
            removedSetUp = null;
            last.close();
        }
    }

    /** JUnit reports the parts of a {@link MultipleFailureException} separately, so the first one gets the report. */
    private static void report(Throwable failure, FailedTest test, FailedTest.Subject subject) {
        List<Throwable> parts = failure instanceof MultipleFailureException all ? all.getFailures() : List.of(failure);
        parts.stream()
                .filter(part -> !(part instanceof EngineLimitException))
                .findFirst()
                .filter(FailedTest::needsReport)
                .ifPresent(first -> test.attach(first, List.of(subject)));
    }
}
