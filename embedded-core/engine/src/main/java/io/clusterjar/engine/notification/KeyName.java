package io.clusterjar.engine.notification;

import java.util.Arrays;

/** A key with its database index, for use as a map key. The bytes must not be modified. */
public record KeyName(int database, byte[] key) {
    @Override
    public boolean equals(Object other) {
        return other instanceof KeyName name && database == name.database && Arrays.equals(key, name.key);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(key) * 31 + database;
    }
}
