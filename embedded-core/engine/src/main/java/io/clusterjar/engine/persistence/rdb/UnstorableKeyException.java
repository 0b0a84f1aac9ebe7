package io.clusterjar.engine.persistence.rdb;

import io.clusterjar.engine.profile.RdbDialect;
import java.io.IOException;

/** The cause of a failed snapshot whose dialect cannot represent a value, such as field TTLs in RDB version 11. */
public final class UnstorableKeyException extends IOException {
    private static final long serialVersionUID = 1L;

    UnstorableKeyException(String key, int database, RdbDialect dialect) {
        super("Can't store key '" + key + "' (db " + database + ") in RDB version " + dialect.version());
    }
}
