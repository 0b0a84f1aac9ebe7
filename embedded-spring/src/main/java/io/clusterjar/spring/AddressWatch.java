package io.clusterjar.spring;

import io.clusterjar.frameworks.Loggers;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;

/**
 * Reports the IP addresses that this machine loses. A connection from such an address gets neither a reply nor an
 * error until TCP gives up, which takes about 15 minutes on Linux. It polls on a thread of its own, because Java has no
 * notification, and a listing can be slow on Windows. Thread-safe.
 */
final class AddressWatch implements DisposableBean {
    private static final long PERIOD_MS = 1000;

    private final List<Consumer<Set<InetAddress>>> listeners = new CopyOnWriteArrayList<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile @Nullable Thread thread;

    // Guarded by this.
    private Set<InetAddress> known = Set.of();

    /** Adds a listener for lost addresses. It runs on the thread of the watch. */
    void addListener(Consumer<Set<InetAddress>> listener) {
        listeners.add(listener);
    }

    void start() {
        poll(); // before any client connects
        thread = Thread.ofPlatform().name("clusterjar-address-watch").daemon().start(this::run);
    }

    private void run() {
        try {
            while (!closed.await(PERIOD_MS, TimeUnit.MILLISECONDS)) {
                poll();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void poll() {
        try {
            update(NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .collect(Collectors.toSet()));
        } catch (SocketException | OutOfMemoryError e) { // the next poll finds the same loss
            Loggers.of("io.clusterjar.spring").log(Level.DEBUG, "Cannot list the addresses of this machine", e);
        }
    }

    /** Compares the machine's addresses with those of the last call, and reports the missing ones. */
    synchronized void update(Set<InetAddress> current) {
        Set<InetAddress> lost = new HashSet<>(known);
        lost.removeAll(current);
        if (!lost.isEmpty()) {
            listeners.forEach(listener -> report(lost, listener));
        }
        known = current;
    }

    private static void report(Set<InetAddress> lost, Consumer<Set<InetAddress>> listener) {
        try {
            listener.accept(lost);
        } catch (RuntimeException e) { // the other clients must still reconnect
            Loggers.of("io.clusterjar.spring")
                    .log(Level.WARNING, "Cannot close the Redis connections from the lost addresses " + lost, e);
        }
    }

    @Override
    public void destroy() throws InterruptedException {
        closed.countDown();
        Thread running = thread;
        if (running != null) {
            running.join();
        }
    }
}
