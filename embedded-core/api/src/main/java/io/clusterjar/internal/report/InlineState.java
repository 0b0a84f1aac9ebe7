package io.clusterjar.internal.report;

import io.clusterjar.ClusterjarException;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.report.ReportLayout.Part;
import java.lang.invoke.MethodHandles;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The short state of a deployment at the end of an exception message, which is useful without a test framework. The
 * report of a failed test removes it where the message can be replaced, and otherwise omits its own copy.
 */
public final class InlineState {
    /** The heading of the state in the messages of the AssertJ assertions, which contain no timeline. */
    public static final String ASSERTION_TITLE = "Redis state at assertion failure:";

    private static final String TITLE = "Redis state:";
    private static final int MAX_LINES = 14;
    private static final int MIN_LINES = 5;

    /** The lines left for the title, findings and page of the test's report. */
    private static final int RESERVED_LINES = 6;

    /** The heading of the faults, which are the last section. */
    private static final Pattern FAULTS = Pattern.compile("faults(:| \\().*|\\d+ faults?, \\d+ active.*");

    private InlineState() {}

    /** Returns the state for an exception whose message has one other line. */
    public static String of(Deployment deployment) {
        return format(TITLE, deployment, MAX_LINES);
    }

    /** Returns the message of an assertion, followed by the state. */
    public static String afterAssertion(String message, Deployment deployment) {
        int room =
                ReportLayout.MAX_LINES - RESERVED_LINES - (int) message.lines().count();
        return message + "\n" + format(ASSERTION_TITLE, deployment, Math.min(room, MAX_LINES));
    }

    private static String format(String title, Deployment deployment, int maxLines) {
        List<Section> sections = new ArrayList<>(DeploymentSummary.hintsAndNodes(deployment));
        sections.add(DeploymentSummary.faults(deployment));
        Part part = new Part(DeploymentSummary.notes(deployment), sections, List.of());
        int lines = Math.max(Math.max(maxLines, MIN_LINES) - 1, part.minLines());
        return title + "\n" + String.join("\n", ReportLayout.fit(List.of(part), lines));
    }

    /** Returns the message without the state at its end. A state that other text follows is a quotation and stays. */
    public static String strip(String message) {
        int start = start(message);
        if (start < 0) {
            return message;
        }
        List<String> lines = message.substring(start).lines().toList();
        int last = lines.size() - 1;
        while (lines.get(last).startsWith("  ")) {
            last--;
        }
        boolean isQuoted = message.endsWith(">") || message.endsWith("\"");
        return !isQuoted && FAULTS.matcher(lines.get(last)).matches() ? message.substring(0, start) : message;
    }

    /** Returns true if the message contains the state of this deployment. */
    public static boolean describes(String message, Deployment deployment) {
        return start(message) >= 0
                && deployment.servers().stream().anyMatch(node -> message.contains(node.name() + " " + node.address()));
    }

    private static int start(String message) {
        return Math.max(message.lastIndexOf("\n" + TITLE + "\n"), message.lastIndexOf("\n" + ASSERTION_TITLE + "\n"));
    }

    /** Returns the failure without the state: the same exception if possible, or a copy of an assertion error. */
    public static Throwable removeFrom(Throwable failure) {
        String message = String.valueOf(failure.getMessage());
        String stripped = strip(message);
        if (stripped.length() == message.length()) {
            return failure;
        }
        if (failure instanceof ClusterjarException own) {
            replaceMessage(own, stripped);
        } else if (failure.getClass() == AssertionError.class) {
            return withTraceOf(failure, new AssertionError(stripped, failure.getCause()));
        }
        return failure;
    }

    /** Gives {@code copy} the stack trace and suppressed exceptions of {@code original}, and returns it. */
    public static <T extends Throwable> T withTraceOf(Throwable original, T copy) {
        copy.setStackTrace(original.getStackTrace());
        for (Throwable suppressed : original.getSuppressed()) {
            copy.addSuppressed(suppressed);
        }
        return copy;
    }

    /** Replaces the message of an exception in place. It sets a private field, because a setter would be API. */
    public static void replaceMessage(ClusterjarException failure, String message) {
        try {
            MethodHandles.privateLookupIn(ClusterjarException.class, MethodHandles.lookup())
                    .findVarHandle(ClusterjarException.class, "replacedMessage", String.class)
                    .setVolatile(failure, message);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("Cannot access the message of ClusterjarException", e);
        }
    }
}
