package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.FailedTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.context.ApplicationContext;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;

/**
 * Attaches the deployment state and client configuration advice to test failures. Registered in
 * {@code META-INF/spring.factories}.
 */
final class FailedTestListener implements TestExecutionListener {
    private static final boolean HAS_LETTUCE =
            OptionalTypes.has("io.lettuce.core.RedisClient") && OptionalTypes.has(ClientPostProcessor.FACTORY_TYPE);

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
        if (failure == null || !FailedTest.needsReport(failure) || !test.hasApplicationContext()) {
            return;
        }
        ApplicationContext context = test.getApplicationContext();
        RedisDeployment deployment = DeploymentBeans.deploymentIn(context);
        if (deployment != null) {
            String method = test.getTestMethod().getName();
            List<String> advice = new ArrayList<>();
            if (HAS_LETTUCE && !deployment.isClosed()) {
                advice.addAll(FailoverAdvice.of(deployment, context, failure));
            }
            ContextCleanup cleanup = ContextCleanup.in(context);
            if (cleanup != null) {
                advice.addAll(cleanup.removedSetUp().reportLines(test.getTestClass()));
            }
            new FailedTest(test.getTestClass(), method, method + numberOf(method))
                    .attach(failure, List.of(new FailedTest.Subject("", deployment, advice)));
        }
    }

    /** Numbers the timeline pages of a repeated method. Spring does not expose the invocation number. */
    private String numberOf(String method) {
        int number = failures.merge(method, 1, Integer::sum);
        return number == 1 ? "" : "-" + number;
    }
}
