package io.clusterjar.engine.config;

/** Receives changes of the parameters for which it was registered. */
@FunctionalInterface
public interface ConfigListener {
    /**
     * Applies the new value of {@code key}.
     *
     * @throws InvalidConfigException to roll back all changes made by the same command
     */
    void onConfigChanged(ConfigKey key);
}
