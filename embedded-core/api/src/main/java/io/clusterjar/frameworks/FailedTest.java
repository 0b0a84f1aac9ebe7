package io.clusterjar.frameworks;

import io.clusterjar.ClusterjarException;
import io.clusterjar.RedisDeployment;
import io.clusterjar.Timeline;
import io.clusterjar.access.Handles;
import io.clusterjar.internal.TimelineReports;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.report.ClientEvents;
import io.clusterjar.internal.report.DeploymentSummary;
import io.clusterjar.internal.report.FindingSections;
import io.clusterjar.internal.report.InlineState;
import io.clusterjar.internal.report.ReportLayout;
import io.clusterjar.internal.report.ReportLayout.Part;
import io.clusterjar.internal.report.ReportText;
import io.clusterjar.internal.report.Section;
import io.clusterjar.internal.timeline.TestFailure;
import java.io.UncheckedIOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A failed test. Builds its report and writes its timeline pages, for every test framework.
 *
 * @param type the test class, if any
 * @param name the display name
 * @param file the page's file name without extension; unsafe characters are replaced and long names are truncated,
 *     with a hash appended for uniqueness
 * @param directory the report directory, {@link Timeline#NOWHERE}, or empty for {@link Timeline#reportDirectory(Class)}
 */
public record FailedTest(@Nullable Class<?> type, String name, String file, String directory) {
    private static final int MAX_MARK_CHARS = 300;
    private static final int MAX_ASSERTION_CHARS = 100_000;
    private static final int MAX_NAME_CHARS = 120;
    private static final int MAX_CAUSES = 32;

    /** The size of the report when the failure's own message leaves no room for one. */
    private static final int LINES_AFTER_LONG_MESSAGE = 12;

    /** The exceptions of aborted tests, matched by name because the libraries are optional. */
    private static final Set<String> ABORT_EXCEPTIONS = Set.of(
            "org.opentest4j.IncompleteExecutionException",
            "org.junit.internal.AssumptionViolatedException",
            "org.testng.SkipException");

    /**
     * A deployment of the test.
     *
     * @param label distinguishes it from the test's other deployments
     * @param notes lines that are never omitted
     * @param plan the steps of a simulation's fault plan, which replace the list of faults
     * @param begunSteps the number of steps that began before the failure
     * @param extraLines the number of notes that may exceed the usual length of a message
     */
    public record Subject(
            String label,
            RedisDeployment deployment,
            List<String> notes,
            List<String> plan,
            int begunSteps,
            int extraLines) {
        public Subject(String label, RedisDeployment deployment, List<String> notes) {
            this(label, deployment, notes, List.of(), 0, 0);
        }
    }

    /** Uses the directory in the system property {@value Timeline#DIRECTORY_PROPERTY}. */
    public FailedTest(Class<?> type, String name, String file) {
        this(type, name, file, System.getProperty(Timeline.DIRECTORY_PROPERTY, ""));
    }

    /** Returns false if the test was aborted or the failure already has a report. */
    public static boolean needsReport(Throwable failure) {
        for (Class<?> type = failure.getClass(); type != null; type = type.getSuperclass()) {
            if (ABORT_EXCEPTIONS.contains(type.getName())) {
                return false;
            }
        }
        return !DeploymentState.isIncludedIn(failure);
    }

    /**
     * Adds the report to the failure. It replaces the state in the message of one of our exceptions. Other failures
     * get a suppressed exception.
     *
     * @return the report
     */
    public String attach(Throwable failure, List<Subject> subjects) {
        String original = String.valueOf(failure.getMessage());
        if (failure instanceof ClusterjarException own
                && !String.valueOf(InlineState.removeFrom(own).getMessage()).equals(original)) {
            String report = report(own, subjects);
            InlineState.replaceMessage(own, own.getMessage() + "\n" + report);
            return report;
        }
        String report = report(failure, subjects);
        DeploymentState.attach(failure, report);
        return report;
    }

    /** Writes the pages and returns the report, which fills the lines that the failure's message leaves. */
    public String report(Throwable failure, List<Subject> subjects) {
        Throwable cause = failure.getCause();
        for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++, cause = cause.getCause()) {
            if (cause instanceof ClusterjarException) {
                InlineState.removeFrom(cause);
            }
        }
        String message = failure.getMessage() == null ? "" : failure.getMessage();
        List<Part> parts = new ArrayList<>();
        for (Subject subject : subjects) {
            String suffix = parts.isEmpty() ? "" : "-deployment-" + (parts.size() + 1);
            parts.add(new FailedTest(type, name, file + suffix, directory)
                    .part(subject, subjects.size() > 1, failure, message));
        }
        int extraLines = subjects.stream().mapToInt(Subject::extraLines).sum();
        int room = ReportLayout.MAX_LINES - (int) (message + "\n").lines().count() - 1;
        List<String> lines = ReportLayout.fit(parts, extraLines + (room > 0 ? room : LINES_AFTER_LONG_MESSAGE - 1));
        return DeploymentState.TITLE + "\n" + String.join("\n", lines);
    }

    private Part part(Subject subject, boolean isLabelled, Throwable failure, String message) {
        RedisDeployment deployment = subject.deployment;
        List<String> before = new ArrayList<>(isLabelled ? List.of("--- " + subject.label) : List.of());
        before.addAll(subject.notes);
        List<String> unabridged = new ArrayList<>(before);
        List<Section> sections = new ArrayList<>();
        try {
            Deployment internal = Handles.deployment(deployment);
            List<Section> findings = FindingSections.of(internal, message);
            findings.stream()
                    .filter(finding -> !message.contains(finding.heading()))
                    .forEach(sections::add);
            List<String> notes = DeploymentSummary.notes(internal);
            List<Section> faults = new ArrayList<>(List.of(DeploymentSummary.faults(internal)));
            if (!subject.plan.isEmpty()) {
                faults.add(0, DeploymentSummary.plan(subject.plan, subject.begunSteps));
            }
            Optional<Section> calls = DeploymentSummary.calls(internal);
            if (!InlineState.describes(message, internal)) {
                before.addAll(notes);
                sections.addAll(DeploymentSummary.hintsAndNodes(internal));
                sections.add(
                        calls.isPresent() && !subject.plan.isEmpty()
                                ? DeploymentSummary.effectiveSteps(subject.plan.subList(0, subject.begunSteps))
                                : faults.getFirst());
            }
            DeploymentSummary.callsAroundFaults(internal).ifPresent(sections::add);
            calls.ifPresent(sections::add);
            unabridged.addAll(notes);
            unabridged.addAll(ReportLayout.unabridged(findings));
            unabridged.addAll(ReportLayout.unabridged(faults));
            unabridged.add(deployment.describe());
        } catch (RuntimeException e) { // The report must not replace the test's own failure.
            before.add("state unavailable: " + e);
        }
        return new Part(before, sections, writePage(deployment.timeline(), failure, String.join("\n", unabridged)));
    }

    /**
     * Marks the failure in the timeline and writes the page.
     *
     * @param report the unabridged report for the page
     * @return a line with the path or the error, or no line if pages are disabled
     */
    public List<String> writePage(Timeline timeline, Throwable failure, String report) {
        boolean isSelfExplanatory = failure instanceof AssertionError && failure.getMessage() != null;
        String assertion = InlineState.strip(
                        isSelfExplanatory ? String.valueOf(failure.getMessage()) : failure.toString())
                .strip();
        timeline.violation(ReportText.truncate(assertion, MAX_MARK_CHARS).replaceAll("\\s+", " "));
        if (directory.strip().equals(Timeline.NOWHERE)) {
            return List.of();
        }
        String title = type == null ? name : type.getSimpleName() + "." + name;
        TestFailure details = new TestFailure(title, ReportText.truncate(assertion, MAX_ASSERTION_CHARS), report);
        try {
            Path base = (directory.isBlank() ? defaultDirectory() : Path.of(directory.strip()))
                    .resolve(type == null ? "tests" : type.getName())
                    .resolve(sanitise(file));
            Path page = TimelineReports.write(
                    ClientEvents.recordingOf(Handles.deployment(timeline)).withFailure(details), base);
            return List.of("Full timeline: " + page.toAbsolutePath());
        } catch (UncheckedIOException | InvalidPathException e) {
            return List.of("Cannot write the timeline to " + (directory.isBlank() ? defaultDirectory() : directory)
                    + ": " + e.getMessage());
        } catch (RuntimeException e) { // The analysis of the requests must not replace the test's own failure.
            return List.of("Cannot build the timeline: " + e);
        }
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
