package io.clusterjar.search.index;

import io.clusterjar.engine.profile.ServerProfile;

/** The version of Redis' Search module whose replies a node gives. */
public enum SearchVersion {
    /** Search 8.0.2, the version of the recordings. */
    V8_0,
    V8_8;

    public static SearchVersion of(ServerProfile profile) {
        return switch (profile) {
            case REDIS_7_2, REDIS_7_4, VALKEY_8_1, VALKEY_9_1 -> V8_0;
            case REDIS_8_8 -> V8_8;
        };
    }
}
