package io.clusterjar.runtime.tls;

import io.clusterjar.engine.port.net.TlsSettings;
import io.clusterjar.runtime.tls.RenewableContexts.Renewal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/** The TLS contexts of one runtime. Its nodes usually have equal settings, and then share them. Thread-safe. */
public final class ContextCache {
    /** Guarded by itself. Contexts that no node uses any more leave it with the garbage collection. */
    private final Set<RenewableContexts> all = Collections.newSetFromMap(new WeakHashMap<>());

    private volatile @Nullable RenewableContexts shared;
    private volatile boolean isRenewed;

    /**
     * Returns contexts for the settings, and reads the files only if it has none that are current.
     *
     * @throws IllegalArgumentException if the settings or files are invalid
     */
    public RenewableContexts get(TlsSettings settings) {
        RenewableContexts last = shared;
        if (last == null || !last.settings().equals(settings) || !(isRenewed || last.isCurrent())) {
            last = load(settings);
            shared = last;
        }
        return last;
    }

    /**
     * Reads the files into contexts that are not shared.
     *
     * @throws IllegalArgumentException if the settings or files are invalid
     */
    public RenewableContexts load(TlsSettings settings) {
        RenewableContexts loaded = new RenewableContexts(settings);
        synchronized (all) {
            all.add(loaded);
        }
        return loaded;
    }

    /**
     * Makes the caller responsible for calling {@link #renew()} regularly. {@link #get} then no longer compares files,
     * so a node restarts with the last usable ones.
     *
     * @return false, without an effect, if no node uses TLS
     */
    public boolean startRenewing() {
        isRenewed = shared != null;
        return isRenewed;
    }

    /** Loads the changed files that have stayed the same since the previous call. Never call it on an event loop. */
    public Renewal renew() {
        List<RenewableContexts> contexts;
        synchronized (all) {
            contexts = new ArrayList<>(all);
        }
        Renewal result = Renewal.NONE;
        for (RenewableContexts each : contexts) {
            Renewal renewal = each.renewIfSettled();
            result = renewal == Renewal.NONE ? result : renewal;
        }
        return result;
    }
}
