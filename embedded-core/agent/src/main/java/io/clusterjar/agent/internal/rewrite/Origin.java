package io.clusterjar.agent.internal.rewrite;

/** The source of a class. */
public enum Origin {
    /** A module of the JDK. */
    JDK,
    /** clusterjar or the test framework. These classes are neither loaded again nor rewritten. */
    SHARED,
    /** A jar on the class path. */
    LIBRARY,
    /** A directory on the class path, or a selected package: the application's own classes and its tests. */
    APPLICATION
}
