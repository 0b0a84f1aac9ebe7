package io.clusterjar.agent.internal.loader;

import io.clusterjar.agent.internal.process.Task;
import io.clusterjar.agent.internal.rewrite.Rules;
import io.clusterjar.frameworks.FrameworkDefaults;
import java.util.logging.Logger;

/**
 * Drops what simulated threads log through {@code java.util.logging}, unless the setting {@value #SETTING} is true. Its
 * levels and handlers belong to the whole JVM, so they are left alone.
 */
public final class ApplicationLogs {
    private static final String SETTING = "clusterjar.logs";

    private ApplicationLogs() {}

    /** Registers the rule. */
    public static void register(Rules rules) {
        rules.skipIf("java/util/logging/Logger.log(Ljava/util/logging/LogRecord;)V", ApplicationLogs.class, "isMuted")
                .optional();
    }

    /** Returns true if the user has asked for the logs of simulated applications. */
    public static boolean areEnabled() {
        return FrameworkDefaults.setting(SETTING, null)
                .map(Boolean::parseBoolean)
                .orElse(false);
    }

    /** Prints a heading if the logs are enabled, because a failing seed is run more than once. */
    @SuppressWarnings("SystemOut") // Spring Boot's console log goes there too.
    public static void printHeading(long seed) {
        if (areEnabled()) {
            System.out.println("===== clusterjar: a run of seed " + seed + " starts; a failing seed is repeated =====");
        }
    }

    /** Returns true if a record of this logger is dropped. The deployment's own loggers are never muted. */
    public static boolean isMuted(Object logger) {
        return Task.current() != null
                && !String.valueOf(((Logger) logger).getName()).startsWith("io.clusterjar")
                && !areEnabled();
    }
}
