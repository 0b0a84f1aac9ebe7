package io.clusterjar.engine.acl;

import io.clusterjar.engine.command.CommandSpec;
import io.clusterjar.engine.command.KeyFinder;
import io.clusterjar.engine.protocol.Args;

/** The key positions of the command being checked, computed once for all selectors. */
final class KeyPositionCache {
    private final KeyFinder finder = new KeyFinder();
    private boolean searched;

    void clear() {
        searched = false;
    }

    KeyFinder get(CommandSpec command, Args args) {
        if (!searched) {
            finder.find(command, args);
            searched = true;
        }
        return finder;
    }
}
