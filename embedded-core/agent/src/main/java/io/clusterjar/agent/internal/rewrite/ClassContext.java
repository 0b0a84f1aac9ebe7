package io.clusterjar.agent.internal.rewrite;

import org.objectweb.asm.ClassReader;

/**
 * The class that is being rewritten.
 *
 * @param name its internal name
 * @param origin where it comes from
 * @param reader its original bytes, for a visitor that needs a first pass
 * @param hierarchy the other classes that it can see
 */
public record ClassContext(String name, Origin origin, ClassReader reader, Hierarchy hierarchy) {
    /** Returns true for a JDK class, which calls hooks through the bridge and cannot gain members. */
    public boolean inJdk() {
        return origin == Origin.JDK;
    }

    /** Returns the major version of the class file. */
    public int version() {
        return reader.readUnsignedShort(6);
    }
}
