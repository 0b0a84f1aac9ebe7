package io.clusterjar.agent.internal.rewrite;

import java.util.ArrayList;
import java.util.List;

/** A set of JDK classes. A name includes its nested classes, and a name that ends in {@code *} is a prefix. */
final class JdkScope {
    private final List<String> included = new ArrayList<>();
    private final List<String> excluded = new ArrayList<>();

    /** Adds internal names. A name that starts with {@code !} is excluded. */
    void add(String... patterns) {
        for (String pattern : patterns) {
            if (pattern.startsWith("!")) {
                excluded.add(pattern.substring(1));
            } else {
                included.add(pattern);
            }
        }
    }

    List<String> patterns() {
        return included;
    }

    boolean contains(String className) {
        return matches(included, className) && !matches(excluded, className);
    }

    private static boolean matches(List<String> patterns, String className) {
        for (String pattern : patterns) {
            boolean match = pattern.endsWith("*")
                    ? className.regionMatches(0, pattern, 0, pattern.length() - 1)
                    : className.startsWith(pattern)
                            && (className.length() == pattern.length() || className.charAt(pattern.length()) == '$');
            if (match) {
                return true;
            }
        }
        return false;
    }
}
