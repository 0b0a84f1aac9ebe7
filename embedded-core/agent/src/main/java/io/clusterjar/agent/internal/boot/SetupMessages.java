package io.clusterjar.agent.internal.boot;

import org.jspecify.annotations.Nullable;

/** The messages for a JVM that cannot simulate applications. */
final class SetupMessages {
    private SetupMessages() {}

    static String missingAgent() {
        return "Simulating an application needs the JVM option -javaagent:clusterjar-agent.jar";
    }

    static String unsupportedJdk(@Nullable Throwable cause) {
        return "clusterjar-agent cannot simulate applications on " + System.getProperty("java.vm.name") + " "
                + Runtime.version() + ". Run these tests on JDK 17, 21 or 25, or upgrade clusterjar. Cause: " + cause;
    }
}
