package io.clusterjar.agent.internal.loader;

import io.clusterjar.agent.internal.rewrite.Rules;

/**
 * Keeps Spring's caches of methods, annotations and generic types. A context discards them when it has started, but the
 * next context in the same loader needs them again.
 */
public final class SpringCaches {
    private SpringCaches() {}

    /** Registers the rule. */
    public static void register(Rules rules) {
        rules.skipIf(
                "org/springframework/context/support/AbstractApplicationContext.resetCommonCaches()V",
                SpringCaches.class,
                "areKept");
    }

    /** Returns true, because only simulated contexts use the rewritten class. */
    public static boolean areKept() {
        return true;
    }
}
