package io.clusterjar.junit5.internal;

import io.clusterjar.Timeline;
import io.clusterjar.frameworks.FailedTest;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Derives the title and file name of a failed test's page from its context. */
public final class FailedTests {
    private FailedTests() {}

    public static FailedTest of(ExtensionContext context) {
        return of(context, methodName(context) + invocation(context));
    }

    /** Names a simulation run. The file name depends on the seed, not on the invocation number. */
    public static FailedTest ofSeed(long seed, ExtensionContext context) {
        boolean isReplay =
                SimulatedSeeds.setting(context, SimulatedSeeds.REPLAY_PARAMETER).isPresent();
        return of(context, methodName(context) + "-seed-" + seed + (isReplay ? "-replay" : ""));
    }

    /** Names a shrunk run. */
    public static FailedTest ofShrunk(long seed, ExtensionContext context) {
        return of(context, methodName(context) + "-seed-" + seed + "-shrunk");
    }

    private static FailedTest of(ExtensionContext context, String file) {
        return new FailedTest(
                method(context).getTestClass().orElse(null),
                title(context),
                file,
                context.getConfigurationParameter(Timeline.DIRECTORY_PROPERTY).orElse(""));
    }

    /** Returns the method's name without its signature, and any display name. */
    private static String title(ExtensionContext context) {
        String method = methodName(context);
        String display = context.getDisplayName();
        return display.startsWith(method + "(") ? method : method + " " + display;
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

    /** Returns the enclosing test context; for a dynamic test, that of its factory. */
    public static Optional<ExtensionContext> testContext(ExtensionContext context) {
        return context.getTestMethod().isPresent()
                ? Optional.of(context)
                : context.getParent().flatMap(FailedTests::testContext);
    }

    /** A dynamic test's context has no method or class, so this returns the context of its factory. */
    private static ExtensionContext method(ExtensionContext context) {
        return testContext(context).orElse(context);
    }

    private static String methodName(ExtensionContext context) {
        return method(context).getTestMethod().map(found -> found.getName()).orElse("class");
    }
}
