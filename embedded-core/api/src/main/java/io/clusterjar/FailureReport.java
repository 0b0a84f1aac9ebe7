package io.clusterjar;

import io.clusterjar.frameworks.FailedTest;
import io.clusterjar.frameworks.FailedTest.Subject;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Attaches the failure report to the exception of a failed test, in any test framework. The JUnit and Spring
 * integrations do this automatically.
 *
 * <pre>{@code
 * protected void failed(Throwable failure, Description test) {   // a JUnit 4 TestWatcher
 *     FailureReport.attach(failure, test.getTestClass(), test.getMethodName(), cluster);
 * }
 * }</pre>
 *
 * @since 0.1.0
 */
public final class FailureReport {
    private FailureReport() {}

    /**
     * Writes the timeline page of each deployment, and adds the report to {@code failure} as a suppressed exception.
     * If {@code failure} is a {@link ClusterjarException} whose message lists the nodes, the report replaces that list
     * instead. Call it before the deployments are reset or closed. It does nothing if the failure already has a
     * report, or if it marks a skipped test of JUnit or TestNG.
     *
     * <p>The pages go to the directory in the system property {@value Timeline#DIRECTORY_PROPERTY}, or else to
     * {@link Timeline#reportDirectory(Class)}. A write error is stated in the report instead of being thrown.
     *
     * @param testClass names the subdirectory of the pages
     * @param testName the title and file name of the page; an existing page of this name is replaced
     * @param deployments at least one
     * @return {@code failure}
     * @throws IllegalArgumentException if {@code testName} is blank or there is no deployment
     */
    public static <T extends Throwable> T attach(
            T failure, Class<?> testClass, String testName, RedisDeployment... deployments) {
        Objects.requireNonNull(failure, "failure");
        Objects.requireNonNull(testClass, "testClass");
        Objects.requireNonNull(testName, "testName");
        Objects.requireNonNull(deployments, "deployments");
        if (testName.isBlank()) {
            throw new IllegalArgumentException("testName=\"" + testName + "\" must not be blank");
        }
        if (deployments.length == 0) {
            throw new IllegalArgumentException("deployments=[] must contain at least one deployment");
        }
        for (RedisDeployment deployment : deployments) {
            Objects.requireNonNull(deployment, "deployments");
        }
        if (FailedTest.needsReport(failure)) {
            List<Subject> subjects = IntStream.range(0, deployments.length)
                    .mapToObj(i -> new Subject("deployment " + (i + 1), deployments[i], List.of()))
                    .toList();
            new FailedTest(testClass, testName, testName).attach(failure, subjects);
        }
        return failure;
    }
}
