package io.clusterjar.engine.store;

import io.clusterjar.engine.util.Bytes;

/**
 * The function library in which a shard of an edge site stores one line of its own state. Every format of Redis saves and
 * replicates a library in order with the writes, and {@code FLUSHALL} keeps it. Other servers load it as an ordinary
 * library. This server hides it from clients.
 */
public final class SiteLibrary {
    private static final String HEAD =
            "#!lua name=clusterjar_site\n" + "redis.register_function('clusterjar_site', function() return 0 end)\n-- ";

    private SiteLibrary() {}

    public static byte[] of(String line) {
        return Bytes.latin1(HEAD + line);
    }

    public static boolean matches(byte[] source) {
        return source.length >= HEAD.length()
                && Bytes.text(source, 0, HEAD.length()).equals(HEAD);
    }

    /** Returns the line of a source that {@link #matches}. */
    public static String textOf(byte[] source) {
        return Bytes.text(source, HEAD.length(), source.length - HEAD.length());
    }
}
