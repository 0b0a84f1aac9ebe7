package io.clusterjar.internal.launch;

import io.clusterjar.runtime.ClassPreloader;

/**
 * The classes that a cluster needs to start, fail over and close. {@code StartupClassesTest} generates the list, and
 * fails when it is outdated.
 */
public final class StartupClasses {
    /** Outside every package, because a module hides the resources of its packages from the preloader's module. */
    private static final String LIST = "/META-INF/clusterjar/startup-classes.txt";

    private StartupClasses() {}

    /** Returns a preloader, which the caller must close with its deployment. It runs only in a cold JVM. */
    public static ClassPreloader preload() {
        return ClassPreloader.startIfCold(StartupClasses.class, LIST);
    }
}
