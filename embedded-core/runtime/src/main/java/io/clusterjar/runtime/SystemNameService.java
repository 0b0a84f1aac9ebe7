package io.clusterjar.runtime;

import io.clusterjar.runtime.os.NameService;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/** Asks the JDK's resolver, which blocks, on a bounded pool of threads that start on demand. Thread-safe. */
public final class SystemNameService implements NameService {
    /** A blocking look-up. */
    interface Lookup {
        InetAddress[] addressesOf(String name) throws UnknownHostException;
    }

    private final BackgroundTasks threads;
    private final Lookup lookup;
    private volatile boolean closed;

    public SystemNameService(String threadName) {
        this(threadName, InetAddress::getAllByName);
    }

    SystemNameService(String threadName, Lookup lookup) {
        this.threads = new BackgroundTasks(threadName);
        this.lookup = lookup;
    }

    @Override
    public void lookUp(String name, Consumer<List<String>> onAnswer) {
        threads.submit(() -> {
            List<String> addresses = List.of();
            try {
                addresses = closed ? addresses : addressesOf(name);
            } finally {
                onAnswer.accept(addresses); // also after an OutOfMemoryError, so that the look-up is repeated
            }
        });
    }

    private List<String> addressesOf(String name) {
        try {
            return Arrays.stream(lookup.addressesOf(name))
                    .map(InetAddress::getHostAddress)
                    .toList();
        } catch (UnknownHostException _) {
            return List.of();
        }
    }

    /** Drops the queued look-ups, and waits for the running ones, which only the system's own timeout can end. */
    @Override
    public void close() {
        closed = true;
        threads.close();
    }
}
