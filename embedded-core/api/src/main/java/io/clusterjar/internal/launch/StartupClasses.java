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

    /**
     * Starts a preloader, which the caller must close with its deployment. If the classes are loaded already, its
     * thread ends after a few milliseconds.
     */
    public static ClassPreloader preload() {
        return ClassPreloader.start(StartupClasses.class, LIST);
    }
}
