package io.clusterjar.junit5.internal;

/** Inspects the libraries that the user supplies. */
public final class Libraries {
    private Libraries() {}

    /** Returns true if the library of {@code member} has a class, which this does not initialise. */
    public static boolean hasClass(Class<?> member, String name) {
        try {
            Class.forName(name, false, member.getClassLoader());
            return true;
        } catch (ClassNotFoundException _) {
            return false;
        }
    }
}
