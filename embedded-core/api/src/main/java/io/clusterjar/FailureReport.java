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
 * <h2>Repeated and late writes</h2>
 *
 * Besides the {@link LostWrites}, the report lists repeated and late writes. A node cannot see a client's timeout, so
 * they are inferred from the connections:
 *
 * <ul>
 *   <li><b>Executed twice:</b> a reply was lost with its connection, and the client sent the same non-idempotent
 *       command on another one, within 5s on a pooled connection or 60s on a new one. The time counts from the loss, or
 *       from the last failover, restart or healed fault. After the recording has overflowed, the last few hundred
 *       scripts and transactions are still checked.
 *   <li><b>Executed after the client gave up:</b> the client had closed or half-closed the connection before the write
 *       ran, as Jedis does after a timeout.
 *   <li><b>Possibly executed after it gave up:</b> a write had been unanswered for 100 ms when the client repeated it,
 *       or sent another into the same pause or partition. Concurrent callers of Lettuce and Redisson look the same.
 * </ul>
 *
 * <p>A timeout is not detected if the client keeps its connection and sends no write until the reply has arrived.
 *
 * <h2>Advice in Spring tests</h2>
 *
 * The report names the settings that a Lettuce connection factory lacks if the factory has used the old master and has
 * not switched to the new one. A timeout over 10s, or a refresh period over 30s, counts as missing. There is no advice
 * for other clients, or with real servers.
 *
 * <h2>Sizes</h2>
 *
 * The failure message has at most 25 lines. They include the assertion, which is never shortened. After an assertion of
 * more than 23 lines, the report has at most 12. The full report keeps 1,024 faults, and its timeline draws about 30
 * client lanes. Unsupported requests come from each node's last 64 distinct failed requests.
 *
 * <h2>Secrets</h2>
 *
 * The message, the timeline page, the JSON Lines and {@code describe()} show {@code (redacted)} in place of:
 *
 * <ul>
 *   <li>passwords in {@code AUTH}, {@code HELLO}, {@code MIGRATE}, {@code ACL SETUSER} and {@code CONFIG SET};
 *   <li>all arguments and the {@code ERR} text of those commands if they fail, and the arguments of unknown commands;
 *   <li>replies to {@code ACL LIST}, {@code ACL GETUSER} and {@code ACL GENPASS}, replies that list a sensitive
 *       parameter such as {@code requirepass}, and replies to {@code EXEC} that contain any of these.
 * </ul>
 *
 * <p>Keys, values, fault plans, the test's own exception, {@link JournalEntry#reply()} and the log of a real server are
 * not redacted.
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
