package io.clusterjar.engine.config;

/** The directory that {@code dir} names, for a server that runs as a process. Embedded nodes have none. */
public interface WorkingDirectory {
    /** Returns the absolute form of a path. */
    String resolve(String name);

    /**
     * Returns the absolute form of a new value of {@code dir}.
     *
     * @throws InvalidConfigException with the operating system's reason if the server cannot change to that directory
     */
    String checkDirectory(String name);
}
