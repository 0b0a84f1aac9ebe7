package io.clusterjar.internal.launch;

import io.clusterjar.runtime.ClassPreloader;

/**
 * The classes that a cluster needs to start, fail over and close. {@code StartupClassesTest} generates the list, and
 * fails when it is outdated.
 */
public final class StartupClasses {
    /** Outside every package, because a module hides the resources of its packages from the preloader's module. */
    private static final String LIST = "/META-INF/clusterjar/startup-classes.txt";

    /** One per class loader, because classes are loaded only once. */
    private static final ClassPreloader PRELOADER = ClassPreloader.start(StartupClasses.class, LIST);

    private StartupClasses() {}

    /** Returns the preloader, which the first call starts. The caller must close it with its deployment. */
    public static ClassPreloader preload() {
        return PRELOADER;
    }
}
