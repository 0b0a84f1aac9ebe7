package io.clusterjar.internal.launch;

import io.clusterjar.runtime.ClassPreloader;

/**
 * The classes that a cluster needs to start, fail over and close. {@code StartupClassesTest} generates the list, and
 * fails when it is outdated.
 */
public final class StartupClasses {
    /** Outside every package, because a module hides the resources of its packages from the preloader's module. */
    private static final String LIST = "/META-INF/clusterjar/startup-classes.txt";

    private static final long FIRST_START_NS = System.nanoTime();

    /** Later deployments find their classes loaded, and a preloader would only slow their start. */
    private static final long COLD_PERIOD_NS = 100_000_000;

    private StartupClasses() {}

    /** Returns a preloader, which the caller must close with its deployment. It runs only in a cold JVM. */
    public static ClassPreloader preload() {
        return System.nanoTime() - FIRST_START_NS < COLD_PERIOD_NS
                ? ClassPreloader.start(StartupClasses.class, LIST)
                : ClassPreloader.idle();
    }
}
