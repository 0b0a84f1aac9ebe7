package io.clusterjar.agent.internal.rewrite;

import java.util.List;

/** Tests of the names of classes and methods. Loops, because the first seed of a JVM runs them uncompiled. */
public final class Names {
    private Names() {}

    /** Returns true if a name starts with one of the prefixes. */
    public static boolean startsWithAny(String name, List<String> prefixes) {
        for (String prefix : prefixes) {
            if (name.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }
}
