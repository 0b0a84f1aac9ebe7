package io.clusterjar.frameworks;

import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Resettable;
import java.lang.reflect.Field;
import java.net.InetSocketAddress;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Redisson's record of the scripts that it has loaded into one deployment. All clients share a static map from addresses
 * to SHA-1 digests, and a batch fails with {@code NOSCRIPT} if the server lacks a recorded script. Thread-safe.
 */
public final class RedissonScripts implements Resettable {
    private static final String PACKAGE = "org.redisson.connection";

    private final RedisDeployment handle;
    private final Map<ClassLoader, Map<Object, Object>> caches = new ConcurrentHashMap<>();

    private record Entry(Map<Object, Object> cache, InetSocketAddress address, Set<?> digests) {}

    /**
     * An empty record for one address. A batch looks a script up, loads it and then adds it. If the lookup preceded this
     * record, the cleanup may have removed the script again, so the addition is ignored.
     */
    private static final class Digests extends AbstractSet<Object> {
        private final Set<Object> lookedUp = ConcurrentHashMap.newKeySet();
        private final Set<Object> loaded = ConcurrentHashMap.newKeySet();

        @Override
        public boolean contains(Object digest) {
            lookedUp.add(digest);
            return loaded.contains(digest);
        }

        @Override
        public boolean add(Object digest) {
            return lookedUp.contains(digest) && loaded.add(digest);
        }

        @Override
        public Iterator<Object> iterator() {
            return loaded.iterator();
        }

        @Override
        public int size() {
            return loaded.size();
        }
    }

    public RedissonScripts(RedisDeployment handle) {
        this.handle = handle;
    }

    @Override
    public void finishReset() {
        clear();
    }

    /** Makes every client load its scripts into this deployment again. */
    public void clear() {
        for (Entry entry : entries()) {
            entry.cache.put(entry.address, new Digests());
        }
    }

    /** Returns true unless an embedded node at each recorded address has all scripts of that address. */
    public boolean mayBeStale() {
        Deployment deployment = Handles.deployment(handle);
        return entries().stream()
                .filter(entry -> !entry.digests.isEmpty())
                .anyMatch(entry -> deployment.callAtSafepoint(() -> deployment.embeddedNodes().stream()
                        .filter(node -> node.address().port() == entry.address.getPort())
                        .noneMatch(node ->
                                Set.<Object>copyOf(node.data().scriptNames()).containsAll(entry.digests))));
    }

    private List<Entry> entries() {
        findCaches(Thread.currentThread().getContextClassLoader());
        findCaches(RedissonScripts.class.getClassLoader());
        List<Entry> entries = new ArrayList<>();
        for (Map<Object, Object> cache : caches.values()) {
            for (Map.Entry<?, ?> entry : cache.entrySet()) {
                if (entry.getKey() instanceof InetSocketAddress address
                        && entry.getValue() instanceof Set<?> digests
                        && isOwn(address)) {
                    entries.add(new Entry(cache, address, digests));
                }
            }
        }
        return entries;
    }

    private boolean isOwn(InetSocketAddress address) {
        String host = address.isUnresolved()
                ? address.getHostString()
                : address.getAddress().getHostAddress();
        return new SeedAddress(host, address.getPort()).hasBelongedTo(handle);
    }

    /** Skips a Redisson that is on the class path but unused, because its initialisation is slow and can log. */
    private void findCaches(@Nullable ClassLoader first) {
        for (ClassLoader loader = first; loader != null; loader = loader.getParent()) {
            if (loader.getDefinedPackage(PACKAGE) != null) {
                caches.computeIfAbsent(loader, this::readCache);
            }
        }
    }

    @SuppressWarnings("unchecked") // entries() checks the types of the keys and values.
    private Map<Object, Object> readCache(ClassLoader loader) {
        try {
            Field field =
                    Class.forName(PACKAGE + ".ServiceManager", false, loader).getDeclaredField("SCRIPT_SHA_CACHE");
            field.setAccessible(true);
            return (Map<Object, Object>) field.get(null);
        } catch (ClassNotFoundException | NoSuchFieldException _) {
            return Map.of(); // This version has no such cache.
        } catch (IllegalAccessException | RuntimeException | LinkageError e) {
            LazyLogger.of(RedissonScripts.class)
                    .log(
                            System.Logger.Level.WARNING,
                            handle.name()
                                    + ": cannot clear Redisson's script cache, so a batch can fail with NOSCRIPT after a"
                                    + " cleanup. Call setUseScriptCache(false) on its Config",
                            e);
            return Map.of();
        }
    }
}
