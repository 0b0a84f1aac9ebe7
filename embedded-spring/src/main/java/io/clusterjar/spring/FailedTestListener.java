package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import io.clusterjar.Timeline;
import io.clusterjar.internal.integration.DeploymentState;
import io.clusterjar.internal.integration.FailedTest;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.context.ApplicationContext;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;

/**
 * Attaches the deployment state and client configuration advice to test failures. Registered in
 * {@code META-INF/spring.factories}.
 */
final class FailedTestListener implements TestExecutionListener {
    /** The exceptions of aborted tests, matched by name because the libraries are optional. */
    private static final Set<String> ABORT_EXCEPTIONS = Set.of(
            "org.opentest4j.IncompleteExecutionException",
            "org.junit.internal.AssumptionViolatedException",
            "org.testng.SkipException");

    /** The failure count per method. One listener serves all threads of a test class. */
    private final Map<String, Integer> failures = new ConcurrentHashMap<>();

    /** Runs before {@code @AfterEach} can change the state. */
    @Override
    public void afterTestExecution(TestContext test) {
        attachReport(test);
    }

    /** Handles failures in {@code @BeforeEach} and {@code @AfterEach}. */
    @Override
    public void afterTestMethod(TestContext test) {
        attachReport(test);
    }

    private void attachReport(TestContext test) {
        Throwable failure = test.getTestException();
        if (failure == null
                || isAborted(failure)
                || DeploymentState.isIncludedIn(failure)
                || !test.hasApplicationContext()) {
            return;
        }
        ApplicationContext context = test.getApplicationContext();
        RedisDeployment deployment = DeploymentBeans.deploymentIn(context);
        if (deployment != null) {
            failure.addSuppressed(new DeploymentState(describe(deployment, failure, test, context)));
        }
    }

    private static boolean isAborted(Throwable failure) {
        for (Class<?> type = failure.getClass(); type != null; type = type.getSuperclass()) {
            if (ABORT_EXCEPTIONS.contains(type.getName())) {
                return true;
            }
        }
        return false;
    }

    private String describe(
            RedisDeployment deployment, Throwable failure, TestContext test, ApplicationContext context) {
        String method = test.getTestMethod().getName();
        String timeline = new FailedTest(test.getTestClass(), method, method + numberOf(method))
                .report(deployment.timeline(), failure, System.getProperty(Timeline.DIRECTORY_PROPERTY, ""));
        return FailoverAdvice.of(deployment, context.getEnvironment()) + deployment.describe() + timeline;
    }

    /** Numbers the timeline pages of a repeated method. Spring does not expose the invocation number. */
    private String numberOf(String method) {
        int number = failures.merge(method, 1, Integer::sum);
        return number == 1 ? "" : "-" + number;
    }
}
