package io.clusterjar.engine;

import io.clusterjar.protocol.Args;
import io.clusterjar.store.Database;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The commands to propagate for one call: the original, unless the handler rewrites it. Reused with the call. */
final class Wording {
    private final List<Args> also = new ArrayList<>();
    private @Nullable Args instead;
    private boolean nothing;
    private int audience = Feed.ALL;

    void begin() {
        nothing = false;
        instead = null;
        audience = Feed.ALL;
        if (!also.isEmpty()) {
            also.clear();
        }
    }

    /** Releases the arguments, which may be large, after propagation. */
    void letGo() {
        if (instead != null || !also.isEmpty()) {
            begin();
        }
    }

    /** Replaces the original command. The last replacement wins. */
    void instead(Args words) {
        instead = words;
    }

    /** Appends a command, like Redis' {@code alsoPropagate}. */
    void also(Args words) {
        also.add(words);
    }

    void forReplicas() {
        audience = Feed.REPLICAS;
    }

    /** Returns the propagation targets as {@link Feed} flags. */
    int audience() {
        return audience;
    }

    /** Suppresses the original command. */
    void nothing() {
        nothing = true;
    }

    /**
     * Passes the commands to {@code propagation}.
     *
     * @param changed true if the call modified data, so that the original is propagated unless it was rewritten
     * @param last true if this call ends the unit
     * @param wordsMayChange true if the original arguments may be overwritten before the unit ends
     */
    void tell(Propagation propagation, Database db, Args own, boolean changed, boolean last, boolean wordsMayChange) {
        boolean tellsOwn = changed && !nothing && instead == null;
        if (!tellsOwn && instead == null && also.isEmpty()) {
            return;
        }
        int database = db.index();
        if (tellsOwn && last && also.isEmpty()) {
            propagation.addLast(database, own);
            return;
        }
        if (tellsOwn) {
            propagation.add(database, wordsMayChange ? own.detach() : own);
        }
        if (instead != null) {
            propagation.add(database, instead);
        }
        for (Args words : also) {
            propagation.add(database, words);
        }
    }
}
