package io.clusterjar.engine.profile;

/**
 * An observed difference from Redis 7.2 that some profiles have. Each area lists its features in an enum of this
 * package, and code asks {@link ServerProfile#has} instead of comparing versions.
 */
public interface Feature {
    /** Returns the profiles that have this feature, as computed by {@link #in}. */
    int profiles();

    /** Returns a set of profiles with one bit per ordinal. */
    static int in(ServerProfile... profiles) {
        int bits = 0;
        for (ServerProfile profile : profiles) {
            bits |= 1 << profile.ordinal();
        }
        return bits;
    }
}
