package io.clusterjar.runtime.virtualnet;

/** An injected fault. Closing it heals only this fault, on all links at once. Closing is idempotent and thread-safe. */
public interface InjectedFault extends AutoCloseable {
    @Override
    void close();

    boolean isActive();

    String description();
}
