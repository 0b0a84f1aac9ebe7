package io.clusterjar.samples.bench;

import java.io.IOException;

/** A process whose directory outlives it. */
interface EdgeStore extends AutoCloseable {
    /** Kills the process if it runs, starts another, and returns its port once the data is loaded. */
    int restart() throws IOException, InterruptedException;

    int port();

    Process process();

    /** Kills the process if it runs. */
    @Override
    void close() throws IOException;
}
