package io.clusterjar.agent.internal.loader;

import io.clusterjar.access.simulation.Reruns;
import io.clusterjar.agent.internal.cache.CacheDirectory;
import io.clusterjar.agent.internal.cache.ClassCache;
import io.clusterjar.agent.internal.rewrite.Rules;
import io.clusterjar.simulation.Run;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Keeps application class loaders between runs, so that their classes stay loaded and compiled. A run leases one
 * loader, and runs in parallel get different ones. The pool holds no thread and no open file. Thread-safe.
 */
public final class LoaderPool implements AutoCloseable {
    private final ClassCache cache;
    private final ClassPath classPath;
    private final Deque<ApplicationLoader> idle = new ArrayDeque<>();
    private boolean closed;

    /** Creates a pool in which the classes of these packages count as the application's own, even in a jar. */
    public LoaderPool(ClassLoader source, Rules rules, List<String> applicationPackages, CacheDirectory directory) {
        this.cache = new ClassCache(directory);
        this.classPath = new ClassPath(source, rules, applicationPackages, cache);
    }

    /** Returns a loader for a run. A run that checks a failure gets a new one, which is not used again. */
    public Lease lease(Run run) {
        return lease(!Reruns.needsNewClassLoader(run));
    }

    /** Returns the idle loader that was used last, or a new one. */
    public Lease lease() {
        return lease(true);
    }

    private synchronized Lease lease(boolean pooled) {
        if (closed) {
            throw new IllegalStateException("The pool of application class loaders is closed");
        }
        Lease lease = new Lease(pooled && !idle.isEmpty() ? idle.pop() : new ApplicationLoader(classPath));
        if (!pooled) {
            lease.discard();
        }
        return lease;
    }

    /** Drops the idle loaders. Leased ones are dropped when their leases end. */
    @Override
    public synchronized void close() {
        closed = true;
        idle.clear();
    }

    /** The exclusive use of one loader. */
    public final class Lease implements AutoCloseable {
        private final ApplicationLoader loader;
        private boolean ended;

        private Lease(ApplicationLoader loader) {
            this.loader = loader;
        }

        /** Returns the leased loader. */
        public ApplicationLoader loader() {
            return loader;
        }

        /** Ends the lease without returning the loader, for example because a stuck thread still uses it. */
        public void discard() {
            cache.save();
            synchronized (LoaderPool.this) {
                ended = true;
            }
        }

        /** Returns the loader to the pool, unless the lease has ended. */
        @Override
        public void close() {
            cache.save();
            synchronized (LoaderPool.this) {
                if (!ended && !closed && !loader.isFull()) {
                    idle.push(loader);
                }
                ended = true;
            }
        }
    }
}
