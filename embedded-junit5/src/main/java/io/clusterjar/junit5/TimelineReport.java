package io.clusterjar.junit5;

import io.clusterjar.Timeline;
import io.clusterjar.internal.integration.FailedTest;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Writes the timeline of a failed test to {@link Timeline#DIRECTORY_PROPERTY} and formats it for the message. */
final class TimelineReport {
    private TimelineReport() {}

    /**
     * Marks the failure in the timeline, writes the page and returns the text.
     *
     * @param number the position among the test's deployments, starting at 1
     */
    static String of(Timeline timeline, int number, Throwable failure, ExtensionContext context) {
        String suffix = number == 1 ? "" : "-deployment-" + number;
        return of(timeline, failure, context, methodName(context) + invocation(context) + suffix);
    }

    /** Reports a simulation run. The file name depends on the seed, not on the invocation number. */
    static String ofSeed(Timeline timeline, long seed, Throwable failure, ExtensionContext context) {
        boolean isReplay =
                SimulatedSeeds.setting(context, SimulatedSeeds.REPLAY_PARAMETER).isPresent();
        return of(timeline, failure, context, methodName(context) + "-seed-" + seed + (isReplay ? "-replay" : ""));
    }

    /** Reports a shrunk run. */
    static String ofShrunk(Timeline timeline, long seed, Throwable failure, ExtensionContext context) {
        return of(timeline, failure, context, methodName(context) + "-seed-" + seed + "-shrunk");
    }

    private static String of(Timeline timeline, Throwable failure, ExtensionContext context, String file) {
        return new FailedTest(method(context).getTestClass().orElse(null), context.getDisplayName(), file)
                .report(
                        timeline,
                        failure,
                        context.getConfigurationParameter(Timeline.DIRECTORY_PROPERTY)
                                .orElse(""));
    }

    private static String invocation(ExtensionContext context) {
        StringBuilder numbers = new StringBuilder();
        for (String segment : context.getUniqueId().split("/")) {
            int number = segment.indexOf('#');
            if (number >= 0) {
                numbers.append('-').append(segment, number + 1, segment.length() - 1);
            }
        }
        return numbers.toString();
    }

    /** A dynamic test's context has no method or class, so this returns the context of its factory. */
    private static ExtensionContext method(ExtensionContext context) {
        return DeploymentStore.testContext(context).orElse(context);
    }

    private static String methodName(ExtensionContext context) {
        return method(context).getTestMethod().map(found -> found.getName()).orElse("class");
    }
}
