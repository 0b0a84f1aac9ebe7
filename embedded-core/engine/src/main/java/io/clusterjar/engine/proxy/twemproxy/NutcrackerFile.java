package io.clusterjar.engine.proxy.twemproxy;

import io.clusterjar.engine.config.ConfigSource;
import java.util.List;

/** Reads {@code nutcracker.yml}: a map of pools, each a map of directives. Needs the optional YAML library. */
public final class NutcrackerFile {
    private NutcrackerFile() {}

    public static List<PoolConfig> read(String yaml) {
        return read(ConfigSource.of("nutcracker.yml", yaml));
    }

    /**
     * Returns the pools of a file, in their order.
     *
     * @throws IllegalArgumentException if the file is invalid; the message names the file, the line or key, and the
     *     cause
     * @throws IllegalStateException if the YAML library is not on the class path
     */
    public static List<PoolConfig> read(ConfigSource source) {
        try {
            return new YamlPools(source).read();
        } catch (NoClassDefFoundError e) {
            throw new IllegalStateException(
                    "Reading nutcracker.yml requires org.snakeyaml:snakeyaml-engine on the class path", e);
        }
    }
}
