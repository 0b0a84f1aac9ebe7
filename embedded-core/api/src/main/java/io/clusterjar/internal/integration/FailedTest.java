package io.clusterjar.internal.integration;

import io.clusterjar.RedisDeployment;
import io.clusterjar.Timeline;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A failed test, for which a timeline report is written.
 *
 * @param type the test class, if any
 * @param name the display name
 * @param file the report's file name without extension; unsafe characters are replaced and long names are truncated,
 *     with a hash appended for uniqueness
 */
public record FailedTest(@Nullable Class<?> type, String name, String file) {
    private static final int MAX_MARK_CHARS = 300;
    private static final int MAX_NAME_CHARS = 120;

    /** The exceptions of aborted tests, matched by name because the libraries are optional. */
    private static final Set<String> ABORT_EXCEPTIONS = Set.of(
            "org.opentest4j.IncompleteExecutionException",
            "org.junit.internal.AssumptionViolatedException",
            "org.testng.SkipException");

    /** Returns false if the test was aborted or the failure already has a report. */
    public static boolean needsReport(Throwable failure) {
        for (Class<?> type = failure.getClass(); type != null; type = type.getSuperclass()) {
            if (ABORT_EXCEPTIONS.contains(type.getName())) {
                return false;
            }
        }
        return !DeploymentState.isIncludedIn(failure);
    }

    /** Adds the report to the failure as a suppressed exception, if it needs one. */
    public void attach(Throwable failure, List<RedisDeployment> deployments, String advice) {
        if (!needsReport(failure)) {
            return;
        }
        String directory = System.getProperty(Timeline.DIRECTORY_PROPERTY, "");
        StringBuilder out = new StringBuilder(advice);
        for (int i = 0; i < deployments.size(); i++) {
            FailedTest numbered = i == 0 ? this : new FailedTest(type, name, file + "-deployment-" + (i + 1));
            RedisDeployment deployment = deployments.get(i);
            out.append(deployment.describe()).append(numbered.report(deployment.timeline(), failure, directory));
        }
        failure.addSuppressed(new DeploymentState(out.toString()));
    }

    /**
     * Marks the failure in the timeline, writes the HTML report and returns the text timeline.
     *
     * @param directory the report directory, {@link Timeline#NOWHERE}, or empty for
     *     {@link Timeline#reportDirectory(Class)}
     */
    public String report(Timeline timeline, Throwable failure, String directory) {
        String mark = name + ": " + failure;
        timeline.violation(mark.length() <= MAX_MARK_CHARS ? mark : mark.substring(0, MAX_MARK_CHARS) + "...");
        if (directory.strip().equals(Timeline.NOWHERE)) {
            return timeline.ascii(Timeline.DEFAULT_WIDTH);
        }
        Path base = directory.isBlank() ? defaultDirectory() : Path.of(directory.strip());
        return timeline.report(
                base.resolve(type == null ? "tests" : type.getName()).resolve(sanitise(file)));
    }

    private Path defaultDirectory() {
        return type == null ? Timeline.reportDirectory() : Timeline.reportDirectory(type);
    }

    private static String sanitise(String name) {
        String safe = name.replaceAll("[^\\p{Alnum}_$.-]", "_");
        String truncated = safe.length() <= MAX_NAME_CHARS ? safe : safe.substring(0, MAX_NAME_CHARS);
        return truncated.equals(name.replace(' ', '_'))
                ? truncated
                : truncated + "-" + Integer.toHexString(name.hashCode());
    }
}
