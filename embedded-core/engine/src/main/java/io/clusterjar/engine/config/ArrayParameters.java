package io.clusterjar.engine.config;

/** The constraints on the {@code array-*} parameters beyond their ranges. */
final class ArrayParameters {
    private ArrayParameters() {}

    /** Rejects a new value that is invalid or conflicts with the current configuration. */
    static void check(ServerConfig config, ConfigKey key, long value) {
        long kmin = config.number(ConfigKey.ARRAY_SPARSE_KMIN);
        long kmax = config.number(ConfigKey.ARRAY_SPARSE_KMAX);
        if (key == ConfigKey.ARRAY_SLICE_SIZE && Long.bitCount(value) != 1) {
            throw new InvalidConfigException("array-slice-size must be a power of two");
        } else if (key == ConfigKey.ARRAY_SPARSE_KMAX && value != 0 && value <= kmin) {
            throw new InvalidConfigException("array-sparse-kmax must be greater than array-sparse-kmin when non-zero");
        } else if (key == ConfigKey.ARRAY_SPARSE_KMIN && kmax != 0 && value >= kmax) {
            throw new InvalidConfigException("array-sparse-kmin must be less than array-sparse-kmax");
        }
    }
}
