package io.clusterjar.runtime;

import io.clusterjar.engine.util.LazyLogger;
import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;

/**
 * Loads and verifies a list of classes on a daemon thread, ahead of the threads that need them. In a new JVM, this work
 * is a third of the time that the first deployment takes to start. Thread-safe.
 *
 * <p>The thread initialises none of the listed classes. It therefore runs none of their code, and cannot take part in a
 * class initialisation deadlock. An incomplete or outdated list only costs time.
 */
public final class ClassPreloader implements Runnable, AutoCloseable {
    private static final Logger LOG = LazyLogger.of(ClassPreloader.class);
    private static final String JDK_PREFIX = "java.base/";
    private static final long FIRST_USE_NS = System.nanoTime();

    /** Later deployments find their classes loaded, and a preloader would only slow their start. */
    private static final long COLD_PERIOD_NS = 100_000_000;

    private final Class<?> owner;
    private final String resource;
    private final Thread thread;
    private volatile boolean closed;

    private ClassPreloader(Class<?> owner, String resource) {
        this.owner = owner;
        this.resource = resource;
        thread = new Thread(null, this, "clusterjar-class-preloader", 0, false);
        thread.setDaemon(true);
        thread.setContextClassLoader(owner.getClassLoader());
    }

    /**
     * Starts the thread if the first call in this JVM was less than 100 ms ago, and the JVM has several processors.
     *
     * @param owner the class whose loader finds the resource and the listed classes
     * @param resource one binary class name per line, after {@code java.base/} for a class of the JDK; a line that
     *     starts with {@code #} is a comment
     */
    public static ClassPreloader startIfCold(Class<?> owner, String resource) {
        return System.nanoTime() - FIRST_USE_NS < COLD_PERIOD_NS
                ? start(owner, resource, Runtime.getRuntime().availableProcessors())
                : new ClassPreloader(owner, resource);
    }

    static ClassPreloader start(Class<?> owner, String resource, int processors) {
        ClassPreloader preloader = new ClassPreloader(owner, resource);
        if (processors > 1) {
            try {
                preloader.thread.start();
            } catch (OutOfMemoryError e) { // cannot create a native thread
                LOG.log(Level.DEBUG, "Cannot start the class preloader", e);
            }
        }
        return preloader;
    }

    @Override
    public void run() {
        try (InputStream in = owner.getResourceAsStream(resource)) {
            if (in == null) {
                throw new IOException("The resource is missing");
            }
            String[] lines = new String(in.readAllBytes(), StandardCharsets.UTF_8).split("\n", -1);
            for (int i = 0; i < lines.length && !closed; i++) {
                preload(lines[i].strip());
            }
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            LOG.log(Level.DEBUG, "Cannot preload the classes in " + resource, e);
        }
    }

    private void preload(String name) {
        if (name.isEmpty() || name.startsWith("#")) {
            return;
        }
        try {
            if (name.startsWith(JDK_PREFIX)) {
                // Returns null if this platform or JDK version has no such class.
                var _ = Class.forName(Object.class.getModule(), name.substring(JDK_PREFIX.length()));
            } else {
                // Reflection links, and thus verifies, a class without initialising it.
                var _ = Class.forName(name, false, owner.getClassLoader()).getFields();
            }
        } catch (ClassNotFoundException | LinkageError e) {
            // A thread that needs the class gets the same error.
            LOG.log(Level.DEBUG, "Cannot preload " + name, e);
        }
    }

    /** Stops the thread after its current class, and waits until it has ended. Idempotent. */
    @Override
    public void close() {
        closed = true; // no interrupt, which would close the channel of a class loader that uses NIO
        if (thread.isAlive()) {
            Uninterruptibly.join(thread);
        }
    }
}
