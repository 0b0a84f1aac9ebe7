package io.clusterjar.engine.config;

/**
 * Receives changes of the parameters for which it was registered. Components that every node has implement this
 * interface themselves, because linking a lambda slows the first start in a JVM.
 */
@FunctionalInterface
public interface ConfigListener {
    /**
     * Applies the new value of {@code key}.
     *
     * @throws InvalidConfigException to roll back all changes made by the same command
     */
    void onConfigChanged(ConfigKey key);
}
